import { memo, useCallback, useEffect, useMemo } from 'react';
import { formatClock } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { live, useStore } from '../../store/index.ts';
import { wakeAnimationLoop } from '../../kit/animation-loop.ts';
import { useWholeRunTimeline } from '../../components/timeline/refresh.ts';
import { PartitionBands } from '../../components/timeline/shapes.tsx';
import { windowRange } from '../../geometry/spacetime/window.ts';
import { diagramOf, useStrokePlacement } from './diagram.ts';
import { type LifelineLayout, Lifelines } from './lifelines.tsx';
import { panBy, visibleWindow, useDiagramViewport } from '../../store/viewports/space-time.ts';
import { OverviewSlider } from '../../components/time-axis/OverviewSlider.tsx';
import { MessageStrokes } from './strokes.tsx';
import { spaceTimeText } from './text.ts';
import lines from '../../components/timeline/shapes.module.css';
import styles from './MiniMap.module.css';

interface Props {
  readonly ids: readonly number[];
  readonly gutter: number;
  readonly width: number;
  /** Of the window. */
  readonly span: Micros;
}

/** All rows together are at most so high. */
const HEIGHT = 66;
const MOST_ROW = 13;
/** A frame narrower than this could not be taken hold of. */
const LEAST_FRAME = 10;

/** The whole run small, with the window as a frame to be dragged; for those who listen it is a slider through time. */
export const MiniMap = memo(function MiniMap({ ids, gutter, width, span }: Props) {
  const end = useStore((state) => Math.max(state.end.now, state.clock, 1));
  const clock = useStore((state) => state.clock);
  const place = spaceTimeText.place(formatClock(clock), formatClock(end));
  // Room for what is ahead.
  const scale = (width * 0.86) / end;
  const row = Math.min(MOST_ROW, HEIGHT / Math.max(1, ids.length));
  const wide = Math.max(LEAST_FRAME, Math.min(width, span * scale));
  const most = width - wide;
  const places = useCallback(
    () => ({
      frame: tenths(Math.max(-4, Math.min(most, windowRange(visibleWindow()).from * scale))),
      now: tenths(live.playhead * scale),
    }),
    [scale, most],
  );
  useEffect(() => useDiagramViewport.subscribe(wakeAnimationLoop), []);
  // A drag from the frame slides the window; elsewhere the window first jumps there.
  const onDrag = (x: number, before: number | null) => {
    const { from, to } = windowRange(visibleWindow());
    const at = x / scale;
    if (before !== null) panBy((x - before) / scale);
    else if (at < from || at > to) panBy(at - (from + to) / 2);
  };
  return (
    <div className={styles.whole} style={{ height: row * ids.length + 14 }}>
      <span className={styles.label} style={{ width: gutter }}>
        {gutter > 80 && (
          <>
            {spaceTimeText.wholeRun}
            <br />
            <span className="mono">{spaceTimeText.length(end)}</span>
          </>
        )}
      </span>
      <OverviewSlider
        label={spaceTimeText.wholeRun}
        frameWidth={wide}
        {...{ clock, end, place, width, places, onDrag }}
      >
        <RunThumbnail ids={ids} width={width} row={row} top={7} until={end} scale={scale} />
      </OverviewSlider>
    </div>
  );
});

const tenths = (x: number) => Math.round(x * 10) / 10;

interface SmallRunProps {
  readonly ids: readonly number[];
  readonly width: number;
  readonly row: number;
  /** Pixels above the first row, and below the last. */
  readonly top: number;
  /** So far it is known. */
  readonly until: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
}

/** With more messages than this none is drawn: they would be a grey veil. */
const MOST_STROKES = 400;

/** All that is known of the run in rows of a few pixels: who was what, what was sent, what was cut. */
export const RunThumbnail = memo(function SmallRun({ ids, width, row, top, until, scale }: SmallRunProps) {
  const timeline = useWholeRunTimeline(MOST_STROKES);
  const diagram = useMemo(() => diagramOf(timeline ? [{ ...timeline, to: until }] : []), [timeline, until]);
  const place = { diagram, ids, row, base: 0, scale };
  const { bands, placed } = useStrokePlacement({ ...place, fold: false, tick: row * 0.3, next: null });
  return (
    <svg width={width} height={row * ids.length + 2 * top} aria-hidden="true">
      <g transform={`translate(0 ${top})`}>
        {ids.map((id) => (
          <path key={id} className={lines.dotted} d={`M${until * scale},${(id - 0.5) * row}H${width}`} />
        ))}
        <PartitionBands bands={bands} from={0} to={width / scale} scale={scale} row={row} />
        <g className={styles.strokes}>
          <MessageStrokes strokes={placed.strokes} look="plain" ahead={false} />
        </g>
        <Lifelines diagram={diagram} ids={ids} layout={small(row)} base={0} scale={scale} until={until} viewAs={0} />
      </g>
    </svg>
  );
});

const small = (row: number): LifelineLayout => ({
  row,
  leader: row * 0.4,
  candidate: row * 0.32,
  follower: Math.min(2.6, row * 0.22),
});
