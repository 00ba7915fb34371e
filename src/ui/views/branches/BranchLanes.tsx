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
  readonly shown: BranchId;
  readonly time: TimelineScale;
  /** Pixels left of the timeline's plot. */
  readonly gutter: number;
}

/** Lines are drawn for a stretch of so many windows, and anew when it is left. */
const WINDOWS = 4;

/** A line for each future, moving with the timeline below it; thick for the one that is shown, as far as it is known. */
export const BranchLanes = memo(function BranchLanes({ branches, shown, time, gutter }: Props) {
  const { known, knownStrip, strip, now, base } = useLaneMoves(time);
  const height = branches.length * BRANCH_HEIGHT;
  const lanes = useMemo(() => {
    const stretch = { base, scale: time.scale, least: -time.width, most: (WINDOWS + 1) * time.width };
    return layOutBranchLanes(branches.map(endless(shown)), BRANCH_HEIGHT, stretch);
  }, [branches, shown, base, time]);
  const present = lanes.find(({ id }) => id === shown);
  return (
    <div className={styles.plot} style={{ left: gutter, width: time.width, height }} aria-hidden="true">
      <SlidingStrip moving={strip}>
        {lanes.map(({ id, line }) => id !== shown && <path key={id} className={styles.line} d={line} />)}
      </SlidingStrip>
      <div ref={known} className={styles.known} style={{ width: time.width, height }}>
        <SlidingStrip moving={knownStrip}>
          {present && <path className={styles.line} data-shown d={present.line} />}
          {lanes.map((lane, i) => (
            <Signs key={lane.id} lane={lane} branch={branches[i]!} shown={lane.id === shown} />
          ))}
        </SlidingStrip>
      </div>
      <i ref={now} className={styles.now} />
    </div>
  );
});

/** The one that is shown goes on while it is drawn: its end is where the frame around it ends. */
const endless = (shown: BranchId) => (branch: BranchInfo) =>
  branch.id === shown ? { ...branch, end: { ...branch.end, now: Infinity } } : branch;

/** Where it parts, what made it, who was elected first, and where it ends. */
function Signs({ lane, branch, shown }: { lane: BranchLane; branch: BranchInfo; shown: boolean }) {
  const { y, fork, actX, leaderX, endX } = lane;
  return (
    <g data-shown={shown || undefined}>
      {fork && <path className={styles.fork} d={outlinePath('diamond', 5)} transform={at(fork)} />}
      {actX !== null && branch.firstCommand && (
        <g
          className={isFault(branch.firstCommand.name, branch.firstCommand.args) ? undefined : styles.own}
          transform={at({ x: actX, y })}
        >
          <FaultShape kind="lost" unit={6} />
        </g>
      )}
      {leaderX !== null && branch.leader && (
        <g transform={at({ x: leaderX, y })}>
          <path data-term={termColorSlot(branch.leader.term)} className={styles.crown} d={outlinePath('crown', 6)} />
          <text className={styles.leads} x="11" y="-3">
            {timelineText.elected(branch.leader.server)}
          </text>
        </g>
      )}
      {endX !== null && <circle className={styles.end} cx={endX} cy={y} r="4" />}
    </g>
  );
}

const at = ({ x, y }: { readonly x: number; readonly y: number }) => `translate(${x} ${y})`;

const MOVING = ['strip', 'known', 'knownStrip', 'now'] as const;

/** Moves lines and now-line with the timeline; `base` is the time at x = 0 and changes once in a few windows. */
function useLaneMoves(time: TimelineScale) {
  const stretch = WINDOWS * (time.width / time.scale);
  const [base, setBase] = useState(0);
  const places = useCallback(() => {
    const origin = getTimelineOrigin(time);
    const wanted = Math.max(0, Math.floor(leftEdge(origin, time) / stretch)) * stretch;
    if (wanted !== base) setBase(wanted);
    const { now, end } = getTimelineRunExtent();
    const x = (at: Micros) => Math.round(xOfTime(at, origin, time));
    const [known, knownStrip] = showLeftOf(Math.min(x(end), time.width), x(base), time.width);
    return { strip: x(base), known, knownStrip, now: x(now) };
  }, [time, base, stretch]);
  return { ...useTranslateX(MOVING, places), base };
}
