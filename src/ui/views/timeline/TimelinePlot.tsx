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
  /** The selected event's causal chain. All other messages are dimmed. */
  readonly chain: readonly EventRow[] | null;
  /** Zooms by one step around `x`. */
  readonly onZoom: (by: 1 | -1, x: number) => void;
  /** Zooms to the heartbeat round at `x`, or back out. */
  readonly onRound: (x: number) => void;
}

/** The distance in pixels from the left edge to the term bullets. */
const EDGE_INSET = 16;

/** Selects the current time while paused, and NaN during playback. */
const selectPausedTime = ({ playing, clock }: State) => (playing ? NaN : clock);
/** A mark within this many pixels of the playhead would be covered by the playhead's flag. */
const FLAG_CLEARANCE = 10;

/**
 * The scrolling plot to the right of the row headers. It is hidden from screen readers, which use `TimelineGrid`
 * instead.
 */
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
  const { scale, width, tile: tileDuration } = time;
  const { rowHeight, headerHeight, axisHeight } = layout;
  const rowsHeight = layout.visibleRowCount * rowHeight;
  const bottom = headerHeight + allRowsHeight(layout);

  const from = tiles[0]?.from ?? 0;
  const to = (tiles.at(-1)?.to ?? 0) + tileDuration;
  const baseTime = stripOrigin(from, tileDuration);
  const bands = useMemo(() => partitionBandsOf(cutsOf(tiles), ids, rowHeight), [tiles, ids, rowHeight]);
  const pieces = useMemo(() => ids.map((id) => rowPieces(tiles, id)), [tiles, ids]);
  const bookmarks = useBranchBookmarks();

  // This deliberately reads a value that isn't React state. `edgePassed` triggers a render when a term at the edge
  // changes.
  const edgeTime = getLeftEdgeTime(time) + EDGE_INSET / scale;
  const edgePieces = pieces.map((serverPieces) => pieceAt(serverPieces, edgeTime));
  const edgeTerms = edgePieces.map((piece) => (piece && piece.status !== 'down' ? piece.term : -1));
  const changedAt = max(edgePieces, (piece) => piece?.at) ?? -Infinity;
  const nextChange = min(pieces, (serverPieces) => pieceAfter(serverPieces, edgeTime)?.at) ?? Infinity;
  // Dim the other messages only if the causal chain is in view.
  const [visibleFrom, visibleTo] = [edgeTime - EDGE_INSET / scale, edgeTime + (width - EDGE_INSET) / scale];
  const isChainVisible = chain?.some(({ at }) => at >= visibleFrom && at <= visibleTo) ?? false;
  const getOffsets = useMemo(
    () => createOffsetGetter(baseTime, time, { from: changedAt, until: nextChange, passed: edgePassed }),
    [baseTime, time, changedAt, nextChange],
  );
  const strips = useTranslateX(STRIPS, getOffsets);
  const pointer = useTimelinePointer(
    time,
    ({ x, y }) =>
      seekToClicked({ at: getTimeAtX(x, time), y: y - headerHeight, tiles, ids, row: rowHeight, scale, bookmarks }),
    onZoom,
  );

  const x = (at: Micros) => (at - baseTime) * scale;
  const layerProps = { tiles, base: baseTime, scale, ids, row: rowHeight };
  const tileProps = (tile: TimelineTile) => ({ tile, scale, x: x(tile.from), ids, row: rowHeight });
  const pausedTime = useStore(selectPausedTime);
  // From one server's perspective, the other rows are dimmed, so don't draw marks on top of them.
  const overlayTiles = useStore((state) => state.viewAs !== 0) ? [] : tiles;
  const until = Number.isNaN(pausedTime) ? Infinity : pausedTime;
  const flagMovesAside = useMemo(
    () =>
      [...marksOf(tiles), ...configurationSpansOf(tiles)].some(
        ({ at }) => at <= pausedTime && at > pausedTime - FLAG_CLEARANCE / scale,
      ),
    [tiles, pausedTime, scale],
  );
  const flag = useMemo(() => {
    const nowX = (pausedTime - baseTime) * scale;
    return Number.isNaN(pausedTime)
      ? null
      : { from: nowX - 2, to: nowX + nowFlagOffset(flagMovesAside) + nowFlagWidth(layout) };
  }, [pausedTime, baseTime, scale, layout, flagMovesAside]);
  const ruler = axisHeight >= 20 && <TimeTicks base={baseTime} from={from} to={to} scale={scale} y={bottom} />;
  const hatching = (
    <g transform={`translate(${x(from)} 0)`}>
      <PartitionBands bands={bands} from={from} to={to} scale={scale} row={rowHeight} />
    </g>
  );
  const layerStyle = { left: 0, width };
  return (
    <div
      className={styles.plot}
      style={{ left: layout.gutterWidth, width, height: layout.height }}
      {...pointer}
      onDoubleClick={(event) => onRound(pointerPositionIn(event).x)}
      aria-hidden="true"
    >
      <div className={styles.part} ref={strips.known} style={layerStyle}>
        <SlidingStrip moving={strips.knownStrip} dim={isChainVisible}>
          {ruler}
          <ForkLine base={baseTime} scale={scale} height={bottom} />
          {headerHeight > 0 && (
            <TimelineHeader
              tiles={tiles}
              bookmarks={bookmarks}
              scale={scale}
              base={baseTime}
              height={headerHeight}
              rowsHeight={rowsHeight}
              hidesLabels={layout.screen === 'phone'}
              flag={flag}
            />
          )}
          <g transform={`translate(0 ${headerHeight})`}>
            {hatching}
            {tiles.map((tile) => (
              <TileLines key={tile.index} {...tileProps(tile)} />
            ))}
            {chain && <CausalChainOverlay {...layerProps} chain={chain} />}
            {tiles.map((tile) => (
              <TileMarks key={tile.index} {...tileProps(tile)} />
            ))}
            <TimelineCommitFlags {...layerProps} />
            <TimelineRings rings={rings} base={baseTime} scale={scale} row={rowHeight} />
          </g>
        </SlidingStrip>
      </div>
      <div
        className={styles.ahead}
        ref={strips.ahead}
        data-veil=""
        style={{ ...layerStyle, top: headerHeight, height: rowsHeight }}
      />
      <div className={styles.part} ref={strips.beyond} style={layerStyle} data-beyond="">
        <FutureRows layout={layout} width={width} />
        <SlidingStrip moving={strips.beyondStrip}>
          {ruler}
          <g transform={`translate(0 ${headerHeight})`}>
            {hatching}
            {tiles.map((tile) => (
              <TilePendingArrivals key={tile.index} {...tileProps(tile)} />
            ))}
          </g>
        </SlidingStrip>
      </div>
      {/* Fade out labels at the edges, because a clipped number would read as a different number. */}
      {headerHeight > 0 && <i className={styles.fadeLeft} style={{ top: 0, height: headerHeight }} />}
      {axisHeight >= 20 && (
        <>
          <i className={styles.fadeLeft} style={{ top: bottom + 1, height: axisHeight }} />
          <i className={styles.fadeRight} style={{ top: bottom + 1, height: axisHeight }} />
        </>
      )}
      <EdgeTermBullets layout={layout} edgeTerms={edgeTerms} />
      <DimmedRows layout={layout} ids={ids} width={width} />
      <NowLine layout={layout} box={strips.nowLine} flagMovesAside={flagMovesAside} />
      <div
        className={styles.part}
        ref={strips.just}
        data-just=""
        style={{ left: 0, width: OVERLAY_RANGE.before + OVERLAY_RANGE.after }}
      >
        <SlidingStrip moving={strips.justStrip}>
          {headerHeight > 0 && (
            <HeaderMarks tiles={tiles} base={baseTime} scale={scale} height={headerHeight} until={until} />
          )}
          <g transform={`translate(0 ${headerHeight})`}>
            {overlayTiles.map((tile) => (
              <TileMarks key={tile.index} {...tileProps(tile)} until={(until - tile.from) * scale + 0.5} />
            ))}
            <TimelineRings rings={rings} base={baseTime} scale={scale} row={rowHeight} />
          </g>
        </SlidingStrip>
      </div>
    </div>
  );
});

/**
 * The elements that move on every frame. `known` clips the recorded history, `beyond` clips the messages in flight
 * after it, and `just` redraws the latest marks on top of the playhead. Each of those contains a strip that slides.
 * `ahead` dims the recorded history after the current time.
 */
const STRIPS = ['known', 'knownStrip', 'beyond', 'beyondStrip', 'ahead', 'nowLine', 'just', 'justStrip'] as const;

/** The range of pixels around the playhead in which marks are drawn on top of it. */
const OVERLAY_RANGE = { before: 32, after: 18 };

/**
 * Returns a function that computes the x offset of each moving element. It calls `edge.passed` once, when the left edge
 * leaves the range from `edge.from` to `edge.until`.
 */
function createOffsetGetter(
  baseTime: Micros,
  time: TimelineScale,
  edge: { readonly from: Micros; readonly until: Micros; readonly passed: () => void },
): () => Readonly<Record<(typeof STRIPS)[number], number>> {
  const { width, scale } = time;
  let hasNotified = false;
  return () => {
    const origin = getTimelineOrigin(time);
    const left = leftEdge(origin, time) + EDGE_INSET / scale;
    if (!hasNotified && (left >= edge.until || left < edge.from)) {
      hasNotified = true;
      edge.passed();
    }
    const { now, end } = getTimelineRunExtent();
    const baseX = Math.round(xOfTime(baseTime, origin, time));
    const nowX = Math.round(xOfTime(now, origin, time));
    // Clip the recorded history at its end, or just outside the plot.
    const endX = Math.min(width + 1, end === now ? nowX : Math.round(xOfTime(end, origin, time)));
    const [known, knownStrip] = showLeftOf(endX, baseX, width);
    const [beyond, beyondStrip] = showRightOf(endX, baseX);
    const [just, justStrip] = showRightOf(nowX - OVERLAY_RANGE.before, baseX);
    // Move the dimming overlay out of view if the playhead is at the end of the run.
    const ahead = endX > nowX ? nowX : width + 1;
    return { known, knownStrip, beyond, beyondStrip, ahead, nowLine: nowX, just, justStrip };
  };
}
