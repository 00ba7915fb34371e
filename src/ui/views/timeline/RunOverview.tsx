import { memo, useCallback, useMemo, useRef } from 'react';
import { termColorSlot } from '../../kit/term-colors.ts';
import type { RowLayout } from '../../geometry/row-layout.ts';
import { overviewBands, type OverviewMarkKind, overviewMarks, overviewSpan } from '../../geometry/timeline/overview.ts';
import { leaderSegments, segmentAt } from '../../geometry/timeline/role-bars.ts';
import { leftEdge } from '../../geometry/time-axis/scale.ts';
import type { TimelineScale } from '../../geometry/timeline/viewport.ts';
import {
  actions,
  isFault,
  live,
  type State,
  type TimelineData,
  type TimelineMark,
  useStore,
} from '../../store/index.ts';
import { getLeftEdgeTime, getTimelineOrigin, panTimeline } from '../../store/viewports/timeline.ts';
import { useWholeRunTimeline } from '../../components/timeline/refresh.ts';
import { timelineText } from '../../components/timeline/text.ts';
import { OverviewSlider } from '../../components/time-axis/OverviewSlider.tsx';
import { useBranchBookmarks } from './overlays.tsx';
import shapeStyles from '../../components/timeline/shapes.module.css';
import styles from './RunOverview.module.css';

interface Props {
  readonly layout: RowLayout;
  readonly axis: TimelineScale;
}

/** The minimum span under the manual clock, in microseconds. Each step takes only one millisecond. */
const MANUAL_CLOCK_SPAN = 12_000;
const selectSpan = ({ recordedEnd, clock, isManualClock }: State) =>
  overviewSpan(Math.max(recordedEnd.now, clock), isManualClock ? MANUAL_CLOCK_SPAN : undefined);

/**
 * An overview of the whole run below the timeline, which is also the page's time slider. It shows terms, leaders,
 * elections, faults, writes, commits, violations and bookmarks, with a frame around the timeline's viewport.
 */
export const RunOverview = memo(function RunOverview({ layout, axis }: Props) {
  const height = 44;
  const { width } = axis;
  const timeline = useWholeRunTimeline();
  const span = useStore(selectSpan);
  const scale = width / span;
  const frameWidth = Math.max(6, Math.min(width, (width / axis.scale) * scale));
  const getOffsets = useCallback(
    () => ({
      frame: Math.round(leftEdge(getTimelineOrigin(axis), axis) * scale),
      now: Math.round(live.playhead * scale) - 1,
    }),
    [axis, scale],
  );
  const slider = useSlider(timeline);
  const onDrag = useDrag(axis, scale, frameWidth);
  return (
    <section className={styles.overview} style={{ height }} aria-label={timelineText.wholeRun}>
      <span aria-hidden="true" className={styles.label} style={{ width: layout.gutterWidth }}>
        {layout.screen !== 'phone' && timelineText.wholeRun}
      </span>
      <OverviewSlider {...slider} {...{ width, frameWidth, getPositions: getOffsets, onDrag }} canHideFuture>
        <OverviewPlot timeline={timeline} scale={scale} width={width} height={height} />
      </OverviewSlider>
    </section>
  );
});

/** Returns the slider's props, including text that names the leader at the current time. */
function useSlider(timeline: TimelineData | null) {
  const clock = useStore((state) => state.clock);
  const end = useStore((state) => state.recordedEnd.now);
  const leaders = useMemo(() => (timeline ? leaderSegments(timeline.tracks) : []), [timeline]);
  // A segment is a period with the same leader and term. Its `server` is 0 if there is no leader.
  const segment = segmentAt(leaders, clock) as (typeof leaders)[number] | undefined;
  const positionText = timelineText.sliderPosition(clock, end, segment?.server ?? 0, segment?.term ?? 0);
  return { label: timelineText.time, clock, end, positionText };
}

/**
 * A drag that starts inside the frame pans the timeline, unless the frame covers most of the run. Any other drag seeks.
 */
function useDrag(axis: TimelineScale, scale: number, frameWidth: number) {
  const isPanning = useRef(false);
  return (x: number, previousX: number | null) => {
    if (previousX === null) {
      const from = getLeftEdgeTime(axis) * scale;
      isPanning.current = x >= from && x <= from + frameWidth && frameWidth < axis.width * 0.8;
    }
    if (!isPanning.current) actions.seek(Math.max(0, Math.min(useStore.getState().recordedEnd.now, x / scale)));
    else if (previousX !== null) panTimeline(((x - previousX) / scale) * axis.scale, axis);
  };
}

const OverviewPlot = memo(function OverviewPlot(props: {
  timeline: TimelineData | null;
  scale: number;
  width: number;
  height: number;
}) {
  const { timeline, scale, width, height } = props;
  const bookmarks = useBranchBookmarks();
  const { bands, marks } = useMemo(() => layOutOverview(timeline, scale), [timeline, scale]);
  const centerY = height / 2;
  const barHalfHeight = Math.min(5, height / 4);
  return (
    <svg width={width} height={height} aria-hidden="true">
      <path className={shapeStyles.dotted} d={`M0,${centerY}H${width}`} />
      {bands.map(({ x, width, term, hasLeader }) => (
        <rect
          key={x}
          data-term={termColorSlot(term)}
          className={hasLeader ? styles.led : styles.term}
          x={x}
          width={width}
          y={centerY - (hasLeader ? barHalfHeight : 1.5)}
          height={hasLeader ? 2 * barHalfHeight : 3}
        />
      ))}
      {marks.map(({ x, kind }) => (
        <path key={`${kind} ${x}`} className={styles[kind]} d={shapes[kind](x, centerY, height)} />
      ))}
      {bookmarks.map(({ id, moment: { now } }) => (
        <path key={id} className={styles.bookmark} d={`M${now * scale - 3.5},1h7v10l-3.5,-3.2l-3.5,3.2z`} />
      ))}
    </svg>
  );
});

function layOutOverview(timeline: TimelineData | null, scale: number) {
  if (!timeline) return { bands: [], marks: [] };
  const commits = timeline.commits.map(({ at }) => ({ at, kind: 'commit' as const }));
  const marks = timeline.marks.flatMap((mark) => {
    const kind = kindOf(mark);
    return kind === null ? [] : [{ at: mark.at, kind }];
  });
  return {
    bands: overviewBands(leaderSegments(timeline.tracks), timeline.to, scale),
    marks: overviewMarks([...commits, ...marks], scale),
  };
}

const KINDS = { timeout: 'election', leader: 'election', client: 'write', violation: 'violation' } as const;

/** Returns null for automatic snapshots, which are frequent and don't affect the run's outcome. */
function kindOf({ kind, name, args }: TimelineMark): OverviewMarkKind | null {
  if (kind === 'snapshot') return null;
  if (kind === 'command') return isFault(name, args) ? 'fault' : 'act';
  return KINDS[kind];
}

const shapes = {
  // A user action that is not a fault.
  act: (x: number) => `M${x},2l2.5,2.5l-2.5,2.5l-2.5,-2.5z`,
  election: (x: number, centerY: number) => `M${x},${centerY - 4}l4,4l-4,4l-4,-4z`,
  fault: (x: number) => `M${x - 3},2l6,6m0,-6l-6,6`,
  commit: (x: number, centerY: number, height: number) => `M${x},${centerY + Math.min(5, height / 4)}v3`,
  write: (x: number, _: number, height: number) => `M${x},${height - 1}v-4`,
  violation: (x: number, centerY: number) => `M${x},${centerY - 6}l6,6l-6,6l-6,-6z`,
} as const;
