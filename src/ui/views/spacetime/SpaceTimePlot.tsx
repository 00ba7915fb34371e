import { memo, useCallback, useMemo } from 'react';
import { clientLineY, diagramRowY } from '../../geometry/spacetime/rows.ts';
import { TimeTicks } from '../../components/time-axis/TimeTicks.tsx';
import { PartitionBands, HeartbeatRounds } from '../../components/timeline/shapes.tsx';
import { SlidingStrip } from '../../components/time-axis/SlidingStrip.tsx';
import { useTranslateX } from '../../components/time-axis/use-translate-x.ts';
import type { PlacedStroke, PlacedStrokes } from '../../geometry/spacetime/strokes.ts';
import type { TimelineBand } from '../../geometry/timeline/partition-bands.ts';
import { formatClock } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { live, useStore } from '../../store/index.ts';
import { showLeftOf, showRightOf } from '../../geometry/time-axis/clipping.ts';
import { type AxisScale, leftEdge, rightEdge, xOfTime } from '../../geometry/time-axis/scale.ts';
import { ClientRow } from './ClientRow.tsx';
import { type DiagramEvent, diagramPointOf, type AnnotatedLayerProps } from './diagram.ts';
import { Annotations } from './Annotations.tsx';
import { EdgeTerms, Lifelines, LifelineMarks } from './lifelines.tsx';
import { CausalChainHalo, MessageStrokes, ElectionTimerLines } from './strokes.tsx';
import { isInChain, type HighlightedChain } from './use-causal-chain.ts';
import { spaceTimeText } from './text.ts';
import lines from '../../components/timeline/shapes.module.css';
import styles from './SpaceTime.module.css';

export interface SpaceTimePlotProps extends AnnotatedLayerProps {
  readonly placed: PlacedStrokes;
  readonly axis: AxisScale;
  /** Null while the axis follows the playhead. */
  readonly fixedOrigin: Micros | null;
  readonly focusRing: DiagramEvent | null;
}

/** The width in pixels of the note to the right of the playhead. */
const NOTE_WIDTH = 220;

/**
 * The scrolling plot to the right of the row headers. It is hidden from screen readers, which use `EventGrid` instead.
 */
export const SpaceTimePlot = memo(function SpaceTimePlot(props: SpaceTimePlotProps) {
  const { placed, axis, fixedOrigin, focusRing } = props;
  const { width } = axis;
  // `bare` is set in embeds, which omit all labels except those of the selection.
  const { diagram, bands, chain, ids, layout, base: baseTime, scale, at, viewAs, compact, bare, firstWrite } = props;
  const { headerHeight, rowHeight } = layout;
  const { ground, past, pastStrip, future, futureStrip, whole, line } = useStrips(props);
  const end = useStore((state) => state.end.now);
  const hasRecordedFuture = useStore((state) => !state.playing && state.events < state.end.events);
  const { chainStrokes, otherStrokes, faint } = useMemo(
    () => groupStrokes(placed.strokes, chain, viewAs, at),
    [placed, chain, viewAs, at],
  );

  const coordinates = { ids, layout, base: baseTime, scale };
  const layerProps = { ...coordinates, diagram, viewAs };
  const annotationProps = { ...layerProps, bands, chain, at, compact, bare, firstWrite };
  const clientY = firstWrite === null ? null : clientLineY(layout, ids.length);
  const focus = focusRing && diagramPointOf(coordinates, focusRing);
  const [visibleFrom, visibleTo] = [leftEdge(fixedOrigin ?? at, axis), rightEdge(fixedOrigin ?? at, axis)];
  // Dim the other messages only if the causal chain is in view.
  const isChainVisible = chain !== null && isInView(chain, chainStrokes, visibleFrom, visibleTo);
  const labeledBands = viewAs === 0 && !bare ? bands : NO_BANDS;
  // Draw past the end of the data, to cover the area that scrolls into view before the next refresh.
  const drawnTo = Math.max(diagram.to, visibleTo + (visibleTo - visibleFrom));
  const bandLayer = (
    <g transform={`translate(${(diagram.from - baseTime) * scale} 0)`} data-unknown={viewAs > 0 || undefined}>
      <PartitionBands bands={bands} from={diagram.from} to={drawnTo} scale={scale} row={rowHeight} />
    </g>
  );
  const strokeLayers = (isAhead: boolean) => (
    <>
      <MessageStrokes strokes={faint} look="unknown" isAhead={isAhead} />
      <MessageStrokes strokes={otherStrokes} look={isChainVisible ? 'faint' : 'plain'} isAhead={isAhead} />
      <MessageStrokes strokes={chainStrokes} look="chain" isAhead={isAhead} />
    </>
  );
  return (
    <div className={styles.plot} style={{ left: layout.gutterWidth, width, height: layout.height }} aria-hidden="true">
      <SlidingStrip moving={ground} top={headerHeight}>
        <TimeTicks base={baseTime} from={diagram.from} to={drawnTo} scale={scale} rows={rowHeight * ids.length} />
      </SlidingStrip>
      <div className={styles.clip} ref={past}>
        <SlidingStrip moving={pastStrip} top={headerHeight}>
          {bandLayer}
          {strokeLayers(false)}
          <Lifelines {...layerProps} until={drawnTo} />
          {firstWrite !== null && (
            <path
              className={styles.clientLifeline}
              d={`M${(firstWrite - baseTime) * scale},${clientY}H${(drawnTo - baseTime) * scale}`}
            />
          )}
          <HeartbeatRounds rounds={placed.rounds} rise={layout.leaderThickness / 2 + 2} />
        </SlidingStrip>
      </div>
      <div className={styles.clip} ref={future} data-beyond="">
        <SlidingStrip moving={futureStrip} top={headerHeight}>
          {bandLayer}
          {hasRecordedFuture && (
            <g className={styles.known}>
              <Lifelines {...layerProps} until={Math.min(end, drawnTo)} />
            </g>
          )}
          {strokeLayers(true)}
        </SlidingStrip>
      </div>
      <SlidingStrip moving={whole} top={headerHeight}>
        <CausalChainHalo {...coordinates} chainStrokes={chainStrokes} chain={chain} />
        <ElectionTimerLines {...coordinates} chain={chain} at={at} />
        <LifelineMarks {...layerProps} />
        {clientY !== null && <ClientRow {...layerProps} bare={bare} />}
        <PartitionLabels
          bands={labeledBands.filter((band) => band.at > visibleFrom)}
          x={(band) => (band.at - baseTime) * scale}
        />
        <Annotations
          {...annotationProps}
          chainStrokes={chainStrokes}
          otherStrokes={otherStrokes}
          visibleFrom={visibleFrom}
          visibleTo={visibleTo}
        />
        {focus && <circle className={styles.focus} cx={focus.x} cy={focus.y} r={layout.bulletRadius * 1.3} />}
      </SlidingStrip>
      <div ref={line} className={styles.line}>
        <NowLine
          layout={layout}
          ids={ids}
          clientY={clientY}
          width={width}
          hasRecordedFuture={hasRecordedFuture}
          compact={compact}
          hasRoomForNote={(visibleTo - at) * scale > NOTE_WIDTH}
        />
      </div>
      <svg className={lines.still} width={1} height={layout.height}>
        <g transform={`translate(0 ${headerHeight})`}>
          <PartitionLabels
            bands={labeledBands.filter(({ at: cutAt, until }) => cutAt <= visibleFrom && until > visibleFrom)}
            x={() => 0}
          />
        </g>
      </svg>
      <EdgeTerms diagram={diagram} ids={ids} layout={layout} left={visibleFrom} scale={scale} viewAs={viewAs} />
    </div>
  );
});

const STRIPS = ['ground', 'past', 'pastStrip', 'future', 'futureStrip', 'whole', 'line'] as const;

/**
 * Moves the strips, and clips the `past` and the `future` at the playhead (`line`). `ground` holds the time ticks, and
 * `whole` holds the layers that are not clipped.
 */
function useStrips({ base: baseTime, axis, fixedOrigin }: SpaceTimePlotProps) {
  const getOffsets = useCallback(() => {
    const now = live.playhead;
    const baseX = Math.round(xOfTime(baseTime, fixedOrigin ?? now, axis));
    const line = Math.round((now - baseTime) * axis.scale) + baseX;
    const clipX = Math.max(0, Math.min(axis.width, line));
    const [past, pastStrip] = showLeftOf(clipX, baseX, axis.width);
    const [future, futureStrip] = showRightOf(clipX, baseX);
    return { ground: baseX, past, pastStrip, future, futureStrip, whole: baseX, line };
  }, [baseTime, axis, fixedOrigin]);
  return useTranslateX(STRIPS, getOffsets);
}

const NO_BANDS: readonly TimelineBand[] = [];

/** Labels each partition at its start, or at the left edge if it started earlier. */
function PartitionLabels({
  bands,
  x,
}: {
  readonly bands: readonly TimelineBand[];
  readonly x: (band: TimelineBand) => number;
}) {
  const hasClients = useStore((state) => state.verdict.clients > 0);
  return bands.map((band) => (
    <text key={`${band.at} ${band.y}`} className={styles.partitionLabel} x={x(band) + 14} y={band.y - 9}>
      {hasClients ? spaceTimeText.cutOfServers : spaceTimeText.cut}
    </text>
  ));
}

interface NowLineProps extends Pick<SpaceTimePlotProps, 'layout' | 'ids' | 'compact'> {
  readonly width: number;
  readonly clientY: number | null;
  readonly hasRecordedFuture: boolean;
  /** Whether the note fits to the right of the playhead. */
  readonly hasRoomForNote: boolean;
}

/** Draws the playhead, the dotted rows after it, and a note that explains them. */
function NowLine({ layout, ids, clientY, width, hasRecordedFuture, compact, hasRoomForNote }: NowLineProps) {
  const { headerHeight, rowHeight, height } = layout;
  const clock = useStore((state) => formatClock(state.clock));
  const manual = useStore((state) => state.manual);
  const flagWidth = compact ? 44 : Math.max(120, 9 * clock.length + 62);
  return (
    <svg width="1" height={height}>
      {ids.map((id, i) => (
        <path key={id} className={lines.dotted} d={`M0,${headerHeight + diagramRowY(i, rowHeight)}H${width}`} />
      ))}
      {clientY !== null && <path className={lines.dotted} d={`M0,${headerHeight + clientY}H${width}`} />}
      <path className={styles.now} d={`M0,${compact ? 4 : 20}V${height + 6}`} />
      <rect className={styles.flag} x="-2" y={compact ? 0 : 6} width={flagWidth} height={compact ? 20 : 26} rx="3" />
      <text className={styles.flagText} x={flagWidth / 2 - 2} y={compact ? 14 : 24} fontSize={compact ? 13 : 15}>
        {compact ? spaceTimeText.now('').replace(/ +s$/, '') : spaceTimeText.now(clock)}
      </text>
      {!compact && hasRoomForNote && (
        <text className={styles.note} x="18" y={headerHeight + 12}>
          {(hasRecordedFuture
            ? spaceTimeText.recordedNote
            : manual
              ? spaceTimeText.manualClockNote
              : spaceTimeText.futureNote
          ).map((text, i) => (
            <tspan key={text} x="18" dy={i * 18}>
              {text}
            </tspan>
          ))}
        </text>
      )}
    </svg>
  );
}

/** Whether any event or message of the causal chain lies between `from` and `to`. */
function isInView(
  { events }: HighlightedChain,
  chainStrokes: readonly PlacedStroke[],
  from: Micros,
  to: Micros,
): boolean {
  const isInRange = ({ at }: { readonly at: Micros }) => at >= from && at <= to;
  return (
    [...events.values()].some(isInRange) ||
    chainStrokes.some(({ stroke: { sentAt, endAt } }) => sentAt <= to && endAt >= from)
  );
}

/**
 * Groups the messages into those in the causal chain, those that the `viewAs` server can't know about (`faint`), and
 * the others. `viewAs` is the server whose perspective is shown, or 0 for the global view.
 */
function groupStrokes(strokes: readonly PlacedStroke[], chain: HighlightedChain | null, viewAs: number, at: Micros) {
  const chainStrokes: PlacedStroke[] = [];
  const otherStrokes: PlacedStroke[] = [];
  const faint: PlacedStroke[] = [];
  for (const placed of strokes) {
    const { from, to, end, endAt } = placed.stroke;
    const isKnown = viewAs === 0 || from === viewAs || (to === viewAs && end === 'arrived' && endAt <= at);
    if (!isKnown) faint.push(placed);
    else if (chain && isInChain(chain, placed.stroke)) chainStrokes.push(placed);
    else otherStrokes.push(placed);
  }
  return { chainStrokes, otherStrokes, faint };
}
