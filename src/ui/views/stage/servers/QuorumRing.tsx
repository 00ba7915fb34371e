/** The election timer of a leader: it has one while it counts who answers it (CQ-1), or hands over (LT-4). */
import { memo, useEffect, useMemo, useState } from 'react';
import { quorumRingPaths } from '../../../geometry/stage/quorum-ring.ts';
import type { StageAnimator } from '../layout/animator.ts';
import styles from './servers.module.css';
import { quorumAt } from './membership-status.ts';
import type { StageCluster } from './status-lines.ts';

interface Props {
  readonly id: number;
  readonly radius: number;
  readonly width: number;
  /** Of so many servers so many have answered lately; one of one: nobody is counted. */
  readonly heard: number;
  readonly of: number;
  readonly needed: number;
  readonly movers: StageAnimator;
}

/** An arc for each server, solid if it has answered; they all run out with the timer. A bar stands after the majority. */
export const QuorumRing = memo(function QuorumRing({ id, radius, width, heard, of, needed, movers }: Props) {
  const ring = useMemo(() => quorumRingPaths(radius, heard, of, needed), [radius, heard, of, needed]);
  return (
    <>
      <path className={styles.heard} d={ring.heard.path} />
      <path className={styles.silent} d={ring.silent.path} />
      {/* Dashes begin anew with each arc, so one offset drains them all. */}
      <path
        ref={(element) => movers.timer(id, 'rest', element)}
        className={styles.timer}
        d={ring.heard.path}
        strokeWidth={width}
        pathLength={100 * ring.heard.arcs}
        strokeDasharray="100 200"
        strokeDashoffset="100"
      />
      {of > 1 && <path className={styles.majority} d={ring.bar} />}
    </>
  );
});

/** Wall milliseconds for which a fall is not shown while playing: each check forgets all, and most answer at once. */
const CALM = 400;

/** How many have answered each leader since its last check, by id; nothing where nobody is counted. */
export function useQuorumResponses(cluster: StageCluster, playing: boolean): readonly (number | undefined)[] {
  // As text, which is equal as long as they are.
  const now = useMemo(() => (cluster.servers.some((server) => server?.heard) ? countHeard(cluster) : ''), [cluster]);
  const [shown, setShown] = useState(now);
  const [counts, before] = [countsIn(now), countsIn(shown)];
  const falls = playing && counts.some((count = 0, id) => count > 0 && count < (before[id] ?? 0));
  if (!falls && shown !== now) setShown(now);

  useEffect(() => {
    if (!falls) return;
    const timer = setTimeout(() => setShown(''), CALM);
    return () => clearTimeout(timer);
  }, [falls]);

  return counts.map((count, id) => count && Math.max(count, falls ? (before[id] ?? 0) : 0));
}

/** Learners answer too, and do not count (LN-1). */
const countHeard = (cluster: StageCluster): string =>
  cluster.servers
    .map((server) => server?.heard?.filter((id) => quorumAt(cluster, server.id).voters.includes(id)).length)
    .join(' ');

const countsIn = (text: string): readonly (number | undefined)[] =>
  text === '' ? [] : text.split(' ').map((count) => (count === '' ? undefined : Number(count)));
