/** A leader's timer ring, which appears with CheckQuorum and during a leadership transfer. */
import { memo, useEffect, useMemo, useState } from 'react';
import { configurationKnownTo } from '../../../../narration/index.ts';
import { quorumRingPaths } from '../../../geometry/cluster/quorum-ring.ts';
import { useStore } from '../../../store/index.ts';
import type { ClusterAnimator } from '../layout/animator.ts';
import styles from './servers.module.css';
import type { DisplayedCluster } from './status-lines.ts';

interface Props {
  readonly id: number;
  readonly radius: number;
  readonly width: number;
  /**
   * The number of servers that have replied since the last quorum check. If this and `voterCount` are both 1, the ring
   * is a plain circle.
   */
  readonly replyCount: number;
  readonly voterCount: number;
  readonly quorumSize: number;
  readonly animator: ClusterAnimator;
}

/** Draws an arc for each server, solid if it has replied, and a bar at the majority. The arcs shrink with the timer. */
export const QuorumRing = memo(function QuorumRing({
  id,
  radius,
  width,
  replyCount,
  voterCount,
  quorumSize,
  animator,
}: Props) {
  const ring = useMemo(
    () => quorumRingPaths(radius, replyCount, voterCount, quorumSize),
    [radius, replyCount, voterCount, quorumSize],
  );
  return (
    <>
      <path className={styles.replied} d={ring.repliedArcs.path} />
      <path className={styles.notReplied} d={ring.remainingArcs.path} />
      {/* The dash pattern restarts on each arc, so one offset animates all of them. */}
      <path
        ref={(element) => animator.timerRings.setArc(id, 'remaining', element)}
        className={styles.timer}
        d={ring.repliedArcs.path}
        strokeWidth={width}
        pathLength={100 * ring.repliedArcs.arcCount}
        strokeDasharray="100 200"
        strokeDashoffset="100"
      />
      {voterCount > 1 && <path className={styles.majority} d={ring.majorityBar} />}
    </>
  );
});

/**
 * During playback, a drop in the count is delayed by this many real milliseconds. Each check resets the count and most
 * servers reply immediately, so the ring would otherwise flicker.
 */
const COUNT_DROP_DELAY_MS = 400;

/** Returns, by server id, how many voters have replied to a leader since its last check; undefined for a non-leader. */
export function useQuorumReplyCounts(cluster: DisplayedCluster): readonly (number | undefined)[] {
  const playing = useStore((state) => state.playing);
  // The counts are kept as a string, so that equal counts compare as equal. '' means that no server has a count.
  const countsText = useMemo(
    () => (cluster.servers.some((server) => server?.respondedServers) ? serializeReplyCounts(cluster) : ''),
    [cluster],
  );
  const [shownCountsText, setShownCountsText] = useState(countsText);
  const [counts, shownCounts] = useMemo(
    () => [parseReplyCounts(countsText), parseReplyCounts(shownCountsText)],
    [countsText, shownCountsText],
  );
  const hasDropped = playing && counts.some((count = 0, id) => count > 0 && count < (shownCounts[id] ?? 0));
  if (!hasDropped && shownCountsText !== countsText) setShownCountsText(countsText);

  useEffect(() => {
    if (!hasDropped) return;
    const timer = setTimeout(() => setShownCountsText(''), COUNT_DROP_DELAY_MS);
    return () => clearTimeout(timer);
  }, [hasDropped]);

  return useMemo(
    () => (hasDropped ? counts.map((count, id) => count && Math.max(count, shownCounts[id] ?? 0)) : counts),
    [counts, shownCounts, hasDropped],
  );
}

/**
 * Only voters count, although learners reply too. One ring can't show the two majorities of joint consensus, so
 * a leader then gets no count.
 */
const serializeReplyCounts = (cluster: DisplayedCluster): string =>
  cluster.servers
    .map((server) => {
      if (!server?.respondedServers) return undefined;
      const { voters, outgoing: oldVoters } = configurationKnownTo(cluster, server.id).configuration;
      return oldVoters.length > 0 ? undefined : server.respondedServers.filter((id) => voters.includes(id)).length;
    })
    .join(' ');

const parseReplyCounts = (text: string): readonly (number | undefined)[] =>
  text === '' ? [] : text.split(' ').map((count) => (count === '' ? undefined : Number(count)));
