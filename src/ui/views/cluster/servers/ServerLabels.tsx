/** Labels each server with its own state or, when viewing as one server, with what that server believes about it. */
import { selectShowsAnswerSpoilers } from '../../../components/question/lesson-selectors.ts';
import { useStore } from '../../../store/index.ts';
import { NO_SERVER, isOutsideViewpoint } from '../../../geometry/server-ids.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import { ServerLabel } from './ServerLabel.tsx';
import type { SnapshotLabel } from './snapshot-labels.ts';
import {
  isStaleLeader,
  type DisplayedCluster,
  roleLabels,
  serverStatusLines,
  snapshotInFlightTo,
} from './status-lines.ts';
import type { IgnoredRequestMark } from './UnansweredRequests.tsx';
import type { ServerPerspective } from './use-server-perspective.ts';
import { voteTallyRows } from './VoteTally.tsx';
import { clusterText } from '../text.ts';

interface Props {
  readonly clusterLayout: ClusterViewLayout;
  readonly cluster: DisplayedCluster;
  readonly perspective: ServerPerspective;
  /** How many servers have recently replied to each leader, indexed by id. */
  readonly replyCounts: readonly (number | undefined)[];
  /** The snapshot transfers that already have a label on their link. */
  readonly snapshotLabels: readonly SnapshotLabel[];
  readonly ignoredRequests: readonly IgnoredRequestMark[];
  /** The leader that shows the first-visit hint, or `NO_SERVER`. */
  readonly hintedLeader: number;
}

export function ServerLabels({
  clusterLayout,
  cluster,
  perspective,
  replyCounts,
  snapshotLabels,
  ignoredRequests,
  hintedLeader,
}: Props) {
  const { labelSlots, fontScale, frame, showsDetails } = clusterLayout;
  const showsAnswerSpoilers = useStore(selectShowsAnswerSpoilers);
  const { viewpointServer, beliefs, diffLabels } = perspective;
  // Only leases need the time. Without them, a constant avoids a render on every tick.
  const now = useStore(({ clock, network }) => (network.options.leases ? clock : 0));

  return cluster.servers.slice(1).map((server) => {
    const { id, role, currentTerm } = server;
    const slot = labelSlots[id]!;
    const diffLabel = diffLabels.get(id) ?? '';
    const sharedProps = {
      slot,
      fontScale,
      term: currentTerm,
      hidesStatusInQuestion: role === 'leader',
      diffLabel,
      viewWidth: frame.right,
    };
    if (isOutsideViewpoint(id, viewpointServer)) {
      const { roleVariants = [''], statusVariants = [] } = beliefs.get(id) ?? {};
      return (
        <ServerLabel
          key={id}
          {...sharedProps}
          roleVariants={roleVariants.join('\n')}
          statusVariants={statusVariants.join('\n')}
        />
      );
    }
    const tallyRows = voteTallyRows(server, cluster);
    const lineCount = slot.lineCount === 3 && tallyRows.length === 0 && diffLabel === '' ? 2 : 1;
    const snapshotLabel = snapshotLabels.find(({ to }) => to === id);
    const ignoredCandidates = ignoredRequests.flatMap(({ from, to }) => (to === id ? [from] : []));
    const [line, secondLine] = serverStatusLines(server, cluster, {
      now,
      lineCount,
      recentReplyCount: replyCounts[id],
      ignoredCandidates,
      snapshotLabel,
      omitsRoutine: !showsDetails,
    });
    // A server can't know that it is stale, and a lesson may be asking about it.
    const isStale =
      !showsDetails && showsAnswerSpoilers && viewpointServer === NO_SERVER && isStaleLeader(server, cluster);
    const incomingSnapshot = lineCount === 1 || snapshotLabel ? undefined : snapshotInFlightTo(server, cluster);
    return (
      <ServerLabel
        key={id}
        {...sharedProps}
        roleVariants={[...(isStale ? [clusterText.staleLeader] : []), ...roleLabels(server, cluster)].join('\n')}
        statusVariants={line.join('\n')}
        secondStatusVariants={incomingSnapshot ? '' : secondLine.join('\n')}
        hintVariants={id === hintedLeader ? hintVariants().join('\n') : ''}
        tallyRows={tallyRows.length > 0 ? tallyRows : undefined}
        isPreVote={role === 'preCandidate'}
        receivedChunks={incomingSnapshot?.receivedChunks}
        totalChunks={incomingSnapshot?.totalChunks}
      />
    );
  });
}

const hintVariants = () => (matchMedia('(pointer: coarse)').matches ? clusterText.hintTouch : clusterText.hint);
