import { max, min } from 'd3';
import { memo, useMemo, useReducer } from 'react';
import { allRowsHeight } from '../../geometry/row-layout.ts';
import { partitionBandsOf } from '../../geometry/timeline/partition-bands.ts';
import { pieceAfter, pieceAt } from '../../geometry/timeline/role-bars.ts';
import { leftEdge, xOfTime } from '../../geometry/time-axis/scale.ts';
import type { TimelineScale } from '../../geometry/timeline/viewport.ts';
import { TimeTicks } from '../../components/time-axis/TimeTicks.tsx';
import { PartitionBands } from '../../components/timeline/shapes.tsx';
import { SlidingStrip } from '../../components/time-axis/SlidingStrip.tsx';
import { useTranslateX } from '../../components/time-axis/use-translate-x.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import { type State, useStore } from '../../store/index.ts';
import { pointerPositionIn } from '../../components/pointer-position.ts';
import { TimelineHeader, HeaderMarks } from '../../components/timeline/TimelineHeader.tsx';
import type { ServerRows } from '../../components/timeline/server-rows.tsx';
import {
  getLeftEdgeTime,
  getTimelineOrigin,
  getTimelineRunExtent,
  getTimeAtX,
} from '../../store/viewports/timeline.ts';
import { TilePendingArrivals, TileLines, TileMarks } from '../../components/timeline/tile-layers.tsx';
import {
  stripOrigin,
  cutsOf,
  marksOf,
  configurationSpansOf,
  rowPieces,
  type TimelineTile,
} from '../../components/timeline/tiles.ts';
import { showLeftOf, showRightOf } from '../../geometry/time-axis/clipping.ts';
import {
  CausalChainOverlay,
  TimelineCommitFlags,
  ForkLine,
  type TimelineRing,
  TimelineRings,
  useBranchBookmarks,
} from './overlays.tsx';
import { FutureRows, nowFlagOffset, nowFlagWidth, NowLine, EdgeTermBullets, DimmedRows } from './fixed-layers.tsx';
import { seekToClicked, useTimelinePointer } from './use-timeline-pointer.ts';
import styles from '../../components/timeline/Timeline.module.css';

interface Props {
  readonly rows: ServerRows;
  readonly time: TimelineScale;
  readonly tiles: readonly TimelineTile[];
  readonly rings: readonly TimelineRing[];
  /** The story of the selected event; all other strokes step back for it. */
  readonly chain: readonly EventRow[] | null;
  /** By one step, about x. */
  readonly onZoom: (by: 1 | -1, x: number) => void;
  /** To the round at x. */
  readonly onRound: (x: number) => void;
}

/** The bullets at the left edge stand this far inside. */
const EDGE = 16;

/** The present while time stands still; NaN while it goes on. */
const selectStill = ({ playing, clock }: State) => (playing ? NaN : clock);
/** A mark nearer than this to the now-line would lie under its flag. */
const NEAR = 10;

/** The moving picture right of the row heads. Pointers only: the grid of the timeline carries names and focus. */
export const TimelinePlot = memo(function TimelinePlot({
  rows: { layout, ids },
  time,
  tiles,
  rings,
  chain,
  onZoom,
  onRound,
}: Props) {
  const [, edgePassed] = useReducer((count: number) => count + 1, 0);
  const { scale, width, tile: length } = time;
  const { row, header, axis } = layout;
  const rowsHeight = layout.visible * row;
  const bottom = header + allRowsHeight(layout);

  const from = tiles[0]?.from ?? 0;
  const to = (tiles.at(-1)?.to ?? 0) + length;
  const base = stripOrigin(from, length);
  const bands = useMemo(() => partitionBandsOf(cutsOf(tiles), ids, row), [tiles, ids, row]);
  const pieces = useMemo(() => ids.map((id) => rowPieces(tiles, id)), [tiles, ids]);
  const bookmarks = useBranchBookmarks();

  // Read outside of rendering's inputs on purpose: `edgePassed` renders anew when it matters.
  const edge = getLeftEdgeTime(time) + EDGE / scale;
  const edgePieces = pieces.map((own) => pieceAt(own, edge));
  const edgeTerms = edgePieces.map((piece) => (piece && piece.status !== 'down' ? piece.term : -1));
  const changedAt = max(edgePieces, (piece) => piece?.at) ?? -Infinity;
  const nextChange = min(pieces, (own) => pieceAfter(own, edge)?.at) ?? Infinity;
  // Nothing steps back for a story that is out of sight.
  const [seenFrom, seenTo] = [edge - EDGE / scale, edge + (width - EDGE) / scale];
  const tells = chain?.some(({ at }) => at >= seenFrom && at <= seenTo) ?? false;
  const places = useMemo(
    () => placesOf(base, time, { from: changedAt, until: nextChange, passed: edgePassed }),
    [base, time, changedAt, nextChange],
  );
  const strips = useTranslateX(STRIPS, places);
  const pointer = useTimelinePointer(
    time,
    ({ x, y }) => seekToClicked({ at: getTimeAtX(x, time), y: y - header, tiles, ids, row, scale, bookmarks }),
    onZoom,
  );

  const x = (at: Micros) => (at - base) * scale;
  const strip = { tiles, base, scale, ids, row };
  const placed = (tile: TimelineTile) => ({ tile, scale, x: x(tile.from), ids, row });
  const still = useStore(selectStill);
  // Through one server's eyes the rows of the others stay behind their veil.
  const justSeen = useStore((state) => state.viewAs !== 0) ? [] : tiles;
  const until = Number.isNaN(still) ? Infinity : still;
  const yields = useMemo(
    () =>
      [...marksOf(tiles), ...configurationSpansOf(tiles)].some(({ at }) => at <= still && at > still - NEAR / scale),
    [tiles, still, scale],
  );
  const flag = useMemo(() => {
    const nowX = (still - base) * scale;
    return Number.isNaN(still) ? null : { from: nowX - 2, to: nowX + nowFlagOffset(yields) + nowFlagWidth(layout) };
  }, [still, base, scale, layout, yields]);
  const ruler = axis >= 20 && <TimeTicks base={base} from={from} to={to} scale={scale} y={bottom} />;
  const hatching = (
    <g transform={`translate(${x(from)} 0)`}>
      <PartitionBands bands={bands} from={from} to={to} scale={scale} row={row} />
    </g>
  );
  const layer = { left: 0, width };
  return (
    <div
      className={styles.plot}
      style={{ left: layout.gutter, width, height: layout.height }}
      {...pointer}
      onDoubleClick={(event) => onRound(pointerPositionIn(event).x)}
      aria-hidden="true"
    >
      <div className={styles.part} ref={strips.known} style={layer}>
        <SlidingStrip moving={strips.knownStrip} dim={tells}>
          {ruler}
          <ForkLine base={base} scale={scale} height={bottom} />
          {header > 0 && (
            <TimelineHeader
              tiles={tiles}
              bookmarks={bookmarks}
              scale={scale}
              base={base}
              height={header}
              rowsHeight={rowsHeight}
              silent={layout.screen === 'phone'}
              flag={flag}
            />
          )}
          <g transform={`translate(0 ${header})`}>
            {hatching}
            {tiles.map((tile) => (
              <TileLines key={tile.index} {...placed(tile)} />
            ))}
            {chain && <CausalChainOverlay {...strip} chain={chain} />}
            {tiles.map((tile) => (
              <TileMarks key={tile.index} {...placed(tile)} />
            ))}
            <TimelineCommitFlags {...strip} />
            <TimelineRings rings={rings} base={base} scale={scale} row={row} />
          </g>
        </SlidingStrip>
      </div>
      <div
        className={styles.ahead}
        ref={strips.ahead}
        data-veil=""
        style={{ ...layer, top: header, height: rowsHeight }}
      />
      <div className={styles.part} ref={strips.beyond} style={layer} data-beyond="">
        <FutureRows layout={layout} width={width} />
        <SlidingStrip moving={strips.beyondStrip}>
          {ruler}
          <g transform={`translate(0 ${header})`}>
            {hatching}
            {tiles.map((tile) => (
              <TilePendingArrivals key={tile.index} {...placed(tile)} />
            ))}
          </g>
        </SlidingStrip>
      </div>
      {/* Words go out of sight as a whole: half a number would be another number. */}
      {header > 0 && <i className={styles.leaving} style={{ top: 0, height: header }} />}
      {axis >= 20 && (
        <>
          <i className={styles.leaving} style={{ top: bottom + 1, height: axis }} />
          <i className={styles.coming} style={{ top: bottom + 1, height: axis }} />
        </>
      )}
      <EdgeTermBullets layout={layout} edgeTerms={edgeTerms} />
      <DimmedRows layout={layout} ids={ids} width={width} />
      <NowLine layout={layout} box={strips.nowLine} yields={yields} />
      <div className={styles.part} ref={strips.just} data-just="" style={{ left: 0, width: JUST.before + JUST.after }}>
        <SlidingStrip moving={strips.justStrip}>
          {header > 0 && <HeaderMarks tiles={tiles} base={base} scale={scale} height={header} until={until} />}
          <g transform={`translate(0 ${header})`}>
            {justSeen.map((tile) => (
              <TileMarks key={tile.index} {...placed(tile)} until={(until - tile.from) * scale + 0.5} />
            ))}
            <TimelineRings rings={rings} base={base} scale={scale} row={row} />
          </g>
        </SlidingStrip>
      </div>
    </div>
  );
});

/**
 * What is known, up to the end, and beyond it what is under way: each is a frame that shows a part of its strip. `ahead` lies
 * over what is known but ahead of the present; `just` over the now-line: what has just happened, whole.
 */
const STRIPS = ['known', 'knownStrip', 'beyond', 'beyondStrip', 'ahead', 'nowLine', 'just', 'justStrip'] as const;

/** Pixels about the now-line in which marks are drawn over it. */
const JUST = { before: 32, after: 18 };

/** Where the strips stand now. `edge` is told once when the left edge leaves the stretch from `edge.from` to `edge.until`. */
function placesOf(
  base: Micros,
  time: TimelineScale,
  edge: { readonly from: Micros; readonly until: Micros; readonly passed: () => void },
): () => Readonly<Record<(typeof STRIPS)[number], number>> {
  const { width, scale } = time;
  let told = false;
  return () => {
    const origin = getTimelineOrigin(time);
    const left = leftEdge(origin, time) + EDGE / scale;
    if (!told && (left >= edge.until || left < edge.from)) {
      told = true;
      edge.passed();
    }
    const { now, end } = getTimelineRunExtent();
    const baseX = Math.round(xOfTime(base, origin, time));
    const nowX = Math.round(xOfTime(now, origin, time));
    // The frame of what is known ends there, or beyond the edge of the plot.
    const endX = Math.min(width + 1, end === now ? nowX : Math.round(xOfTime(end, origin, time)));
    const [known, knownStrip] = showLeftOf(endX, baseX, width);
    const [beyond, beyondStrip] = showRightOf(endX, baseX);
    const [just, justStrip] = showRightOf(nowX - JUST.before, baseX);
    // Out of sight where nothing lies ahead.
    const ahead = endX > nowX ? nowX : width + 1;
    return { known, knownStrip, beyond, beyondStrip, ahead, nowLine: nowX, just, justStrip };
  };
}
