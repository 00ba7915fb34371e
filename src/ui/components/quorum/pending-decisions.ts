/** What a majority decides next, who has to agree, and who has: for the panel, the stage and the presentation alike. */
import { leaderOf, configurationKnownTo, progressOfLeader } from '../../../narration/index.ts';
import type { QuorumDecision } from '../../../sim/index.ts';
import type { ServerState, State } from '../../store/index.ts';

/** Not decided yet, so there is no event that did it. */
export type PendingDecision = Omit<QuorumDecision, 'event'>;

type Situation = Pick<State, 'size' | 'servers' | 'members' | 'network' | 'logs' | 'unsafe'>;

/** EL-3: who has voted for a candidate, or would (PV-4). */
export const pendingElection = (
  state: Pick<State, 'members' | 'size'>,
  { id, currentTerm, votes }: ServerState,
): PendingDecision => ({
  kind: 'election',
  server: id,
  term: currentTerm,
  index: 0,
  configuration: configurationKnownTo(state, id).configuration,
  agreed: votes.flatMap((vote, voter) => (vote === 1 ? [voter] : [])),
});

/** CM-1: who has the entry, as far as the leader has heard. */
export const pendingCommit = (
  state: Pick<State, 'members' | 'size'>,
  { id, currentTerm, matchIndex }: ServerState,
  index: number,
): PendingDecision => ({
  kind: 'commit',
  server: id,
  term: currentTerm,
  index,
  configuration: configurationKnownTo(state, id).configuration,
  agreed: matchIndex.flatMap((match, server) => (server > 0 && match >= index ? [server] : [])),
});

/** The next entry that a leader can commit, be it one that nobody has written yet. */
export function nextPendingCommit(state: Situation, leader: ServerState): PendingDecision {
  const progress = progressOfLeader(state, leader);
  const index = 'next' in progress ? progress.next.index : leader.lastIndex + (progress.needs === 'unknown' ? 0 : 1);
  return pendingCommit(state, leader, index);
}

/** What the cluster decides next, in the newest term in which somebody asks; null while nobody does. */
export function nextDecision(state: Situation): PendingDecision | null {
  const leader = state.servers[leaderOf(state)?.id ?? 0];
  const candidates = state.servers.filter((server) => server?.status === 'up' && server.role === 'candidate');
  const [asking] = [...(leader ? [leader] : []), ...candidates].sort((a, b) => b.currentTerm - a.currentTerm);
  if (asking === undefined) return null;
  return asking === leader ? nextPendingCommit(state, asking) : pendingElection(state, asking);
}
