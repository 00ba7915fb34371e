/** Labels each server with its own state or, when viewing as one server, with what that server believes about it. */
import { type ServerState, useStore } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { hasSecondLine, ServerLabel } from './ServerLabel.tsx';
import { isElecting } from './tokens.tsx';
import { quorumAt } from './membership-status.ts';
import type { SnapshotNote } from './snapshot-notes.ts';
import { type StageCluster, roleLabel, serverStatusLines, snapshotInFlightTo } from './status-lines.ts';
import type { UnansweredNote } from './UnansweredRequests.tsx';
import type { ServerPerspective } from './use-server-perspective.ts';

interface Props {
  readonly arrangement: Arrangement;
  readonly cluster: StageCluster;
  readonly perspective: ServerPerspective;
  /** How many servers have recently replied to each leader, indexed by id. */
  readonly replyCounts: readonly (number | undefined)[];
  /** The snapshot transfers that already have a label on their link. */
  readonly snapshots: readonly SnapshotNote[];
  readonly unanswered: readonly UnansweredNote[];
  /** The leader whose second line is taken by the first-visit hint, or 0 for none. */
  readonly hintedLeader: number;
}

export function ServerLabels({
  arrangement,
  cluster,
  perspective,
  replyCounts,
  snapshots,
  unanswered,
  hintedLeader,
}: Props) {
  const { slots, scale } = arrangement;
  const { viewAs, beliefs, diffLabels } = perspective;
  const now = useStore(({ clock, network }) => (network.options.leases ? clock : 0));

  return cluster.servers.slice(1).map((server) => {
    const { id, role, currentTerm } = server;
    const slot = slots[id]!;
    const diffLabel = diffLabels.get(id) ?? '';
    const { voters, needed } = quorumAt(cluster, id);
    const sharedProps = { slot, scale, needed, term: currentTerm, hideInQuestion: role === 'leader', diffLabel };
    if (viewAs !== 0 && viewAs !== id) {
      const { role = [''], line = [] } = beliefs.get(id) ?? {};
      return <ServerLabel key={id} {...sharedProps} role={role.join('\n')} line={line.join('\n')} />;
    }
    const ballots = ballotsOf(server, voters);
    const lines = hasSecondLine(slot, ballots, diffLabel) ? 2 : 1;
    // The label that this server's incoming snapshot has on its link, if any.
    const note = snapshots.find(({ to }) => to === id);
    const ignoredCandidates = unanswered.flatMap(({ from, to }) => (to === id ? [from] : []));
    const [line, secondLine] = serverStatusLines(server, cluster, {
      now,
      lines,
      heard: replyCounts[id],
      ignores: ignoredCandidates,
      note,
    });
    const incomingSnapshot = lines === 1 || note ? undefined : snapshotInFlightTo(server, cluster);
    return (
      <ServerLabel
        key={id}
        {...sharedProps}
        role={roleLabel(server, cluster, slot.lines)}
        line={line.join('\n')}
        secondLine={incomingSnapshot || id === hintedLeader ? '' : secondLine.join('\n')}
        ballots={ballots}
        isPreVote={role === 'preCandidate'}
        receivedChunks={incomingSnapshot?.arrived}
        totalChunks={incomingSnapshot?.total}
      />
    );
  });
}

function ballotsOf({ role, status, votes }: ServerState, voters: readonly number[]): string {
  if (!isElecting(role) || status !== 'up') return '';
  // One digit per voter: 0 for no reply, 1 for granted and 2 for denied.
  return voters.map((id) => votes[id] ?? 0).join('');
}
