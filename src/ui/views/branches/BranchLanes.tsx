import { memo, useCallback, useMemo, useState } from 'react';
import { FaultShape, outlinePath } from '../../kit/glyphs/index.ts';
import { termColorSlot } from '../../kit/term-colors.ts';
import { type BranchLane, layOutBranchLanes } from '../../geometry/timeline/branch-lanes.ts';
import { BRANCH_HEIGHT } from '../../geometry/row-layout.ts';
import { leftEdge, xOfTime } from '../../geometry/time-axis/scale.ts';
import type { TimelineScale } from '../../geometry/timeline/viewport.ts';
import { SlidingStrip } from '../../components/time-axis/SlidingStrip.tsx';
import { useTranslateX } from '../../components/time-axis/use-translate-x.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { type BranchId, type BranchInfo, isFault } from '../../store/index.ts';
import { getTimelineOrigin, getTimelineRunExtent } from '../../store/viewports/timeline.ts';
import { timelineText } from '../../components/timeline/text.ts';
import { showLeftOf } from '../../geometry/time-axis/clipping.ts';
import styles from './Branches.module.css';

interface Props {
  readonly branches: readonly BranchInfo[];
  /** The id of the current branch. */
  readonly shown: BranchId;
  readonly time: TimelineScale;
  /** The width of the margin to the left of the timeline's plot, in pixels. */
  readonly gutter: number;
}

/** The lines are drawn for this many timeline widths, and redrawn when the view scrolls out of that range. */
const DRAWN_WIDTHS = 4;

/**
 * Draws a line for each branch that scrolls with the timeline below. The current branch's line is thick, and ends at
 * the latest simulated time.
 */
export const BranchLanes = memo(function BranchLanes({ branches, shown, time, gutter }: Props) {
  const { known, knownStrip, strip, now, baseTime } = useLaneMoves(time);
  const height = branches.length * BRANCH_HEIGHT;
  const lanes = useMemo(() => {
    const drawnRange = { base: baseTime, scale: time.scale, minX: -time.width, maxX: (DRAWN_WIDTHS + 1) * time.width };
    return layOutBranchLanes(branches.map(extendIfShown(shown)), BRANCH_HEIGHT, drawnRange);
  }, [branches, shown, baseTime, time]);
  const shownLane = lanes.find(({ id }) => id === shown);
  return (
    <div className={styles.plot} style={{ left: gutter, width: time.width, height }} aria-hidden="true">
      <SlidingStrip moving={strip}>
        {lanes.map(({ id, line }) => id !== shown && <path key={id} className={styles.line} d={line} />)}
      </SlidingStrip>
      <div ref={known} className={styles.known} style={{ width: time.width, height }}>
        <SlidingStrip moving={knownStrip}>
          {shownLane && <path className={styles.line} data-shown d={shownLane.line} />}
          {lanes.map((lane, i) => (
            <BranchMarkers key={lane.id} lane={lane} branch={branches[i]!} shown={lane.id === shown} />
          ))}
        </SlidingStrip>
      </div>
      <i ref={now} className={styles.now} />
    </div>
  );
});

/** The current branch grows during playback, so its line has no end and is clipped by its container instead. */
const extendIfShown = (shown: BranchId) => (branch: BranchInfo) =>
  branch.id === shown ? { ...branch, end: { ...branch.end, now: Infinity } } : branch;

/** Marks a branch's fork point, its first command, its first elected leader and its end. */
function BranchMarkers({ lane, branch, shown }: { lane: BranchLane; branch: BranchInfo; shown: boolean }) {
  const { y, fork, commandX, leaderX, endX } = lane;
  return (
    <g data-shown={shown || undefined}>
      {fork && <path className={styles.fork} d={outlinePath('diamond', 5)} transform={translateTo(fork)} />}
      {commandX !== null && branch.firstCommand && (
        <g
          className={isFault(branch.firstCommand.name, branch.firstCommand.args) ? undefined : styles.neutral}
          transform={translateTo({ x: commandX, y })}
        >
          <FaultShape kind="lost" unit={6} />
        </g>
      )}
      {leaderX !== null && branch.leader && (
        <g transform={translateTo({ x: leaderX, y })}>
          <path data-term={termColorSlot(branch.leader.term)} className={styles.crown} d={outlinePath('crown', 6)} />
          <text className={styles.leaderName} x="11" y="-3">
            {timelineText.elected(branch.leader.server)}
          </text>
        </g>
      )}
      {endX !== null && <circle className={styles.end} cx={endX} cy={y} r="4" />}
    </g>
  );
}

const translateTo = ({ x, y }: { readonly x: number; readonly y: number }) => `translate(${x} ${y})`;

const MOVING_ELEMENTS = ['strip', 'known', 'knownStrip', 'now'] as const;

/**
 * Moves the lines and the playhead with the timeline. `baseTime` is the time at x = 0, and changes only every
 * `DRAWN_WIDTHS` timeline widths. The `known` element clips `knownStrip` to the time that has been simulated, and `now`
 * is the playhead.
 */
function useLaneMoves(time: TimelineScale) {
  const drawnDuration = DRAWN_WIDTHS * (time.width / time.scale);
  const [baseTime, setBaseTime] = useState(0);
  const getOffsets = useCallback(() => {
    const origin = getTimelineOrigin(time);
    const nextBaseTime = Math.max(0, Math.floor(leftEdge(origin, time) / drawnDuration)) * drawnDuration;
    if (nextBaseTime !== baseTime) setBaseTime(nextBaseTime);
    const { now, end } = getTimelineRunExtent();
    const x = (at: Micros) => Math.round(xOfTime(at, origin, time));
    const [known, knownStrip] = showLeftOf(Math.min(x(end), time.width), x(baseTime), time.width);
    return { strip: x(baseTime), known, knownStrip, now: x(now) };
  }, [time, baseTime, drawnDuration]);
  return { ...useTranslateX(MOVING_ELEMENTS, getOffsets), baseTime };
}
