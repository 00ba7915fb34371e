/**
 * How things stand, judged once: the headline, the lines of the stage, the inspector and what is read aloud say what is said
 * here. The rules of it are the simulator's own; here they are asked about what a page knows.
 */
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import { allVotersIn } from '../../raft/core/configuration.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import { rules } from '../../raft/core/rules.ts';
import { type CommitProgress, commitProgressOf } from '../../sim/analysis/commit-progress.ts';
import {
  type IsolationReason,
  hasMajority as hasMajorityIn,
  type Connectivity,
  type Reachability,
  reachabilityOf as reachIn,
  isolationReason as whyAloneIn,
} from '../../sim/analysis/reachability.ts';
import {
  quorumStatusForServer,
  type ClusterView,
  isRuleOff,
  configurationKnownTo,
  type ServerView,
  serversOf,
} from './cluster-view.ts';

/** What of the state is judged. */
type Situation = Pick<ClusterView, 'size' | 'servers' | 'members' | 'network' | 'logs' | 'unsafe'>;

function networkOf(view: Situation): Connectivity {
  const cuts = new Set(view.network.cuts.map(([from, to]) => `${from} ${to}`));
  return {
    servers: serversOf(view),
    isCut: (from, to) => cuts.has(`${from} ${to}`),
    isEnough: (server, agreed) => hasQuorum(quorumStatusForServer(view, server, agreed)),
  };
}

export const serverReachability = (view: Situation, id: ServerId): Reachability => reachIn(networkOf(view), id);

/** What keeps a leader from committing anything new; what it has heard already may still complete an older commit. */
export const whyLeaderIsIsolated = (view: Situation, leader: ServerView): IsolationReason =>
  whyAloneIn(networkOf(view), leader);

/** Who leads: whoever can commit, else the running leader of the highest term. */
export function leaderOf(view: Situation): ServerView | undefined {
  const leaders = serversOf(view)
    .filter(({ status, role }) => status === 'up' && role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm || a.id - b.id);
  return leaders.find((leader) => whyLeaderIsIsolated(view, leader) === '') ?? leaders[0];
}

export const hasMajority = (view: Situation): boolean => hasMajorityIn(networkOf(view));

/** Whether a server is a voter in its own configuration and reaches a majority of it that would vote for it (§5.4.1). */
export function canWin(view: Situation, { id, lastTerm, lastIndex }: ServerView): boolean {
  const voters = serverReachability(view, id).back.filter((other) => {
    const voter = view.servers[other]!;
    return rules.upToDate(lastTerm, lastIndex, voter.lastTerm, voter.lastIndex);
  });
  return (
    allVotersIn(configurationKnownTo(view, id).configuration).includes(id) &&
    hasQuorum(quorumStatusForServer(view, id, voters))
  );
}

/** Whether somebody leads a majority. */
export function hasWorkingLeader(view: Situation): boolean {
  const leader = leaderOf(view);
  return leader !== undefined && whyLeaderIsIsolated(view, leader) === '';
}

/** Who has stored the entry at `place` of the logs that are shown; nobody where they have none. */
export function holdersOf({ logs, ...view }: Omit<Situation, 'network'>, place: number): readonly ServerId[] {
  const index = logs.entries[place]?.index ?? Infinity;
  return serversOf(view)
    .filter(({ id, durable }) => durable.sameTo >= index && placeOf(logs, id, index) === place)
    .map(({ id }) => id);
}

/** Who has stored the entry that a server holds at `index`. */
export const holdersAt = (view: Omit<Situation, 'network'>, id: ServerId, index: Index): readonly ServerId[] =>
  holdersOf(view, placeOf(view.logs, id, index));

/** Of a server's entry among all; -1 where the logs that are shown do not reach there. */
const placeOf = ({ first, rows }: Situation['logs'], id: ServerId, index: Index): number =>
  rows[id]?.[index - first] ?? -1;

const termOf = (logs: Situation['logs'], id: ServerId, index: Index): Term =>
  logs.entries[placeOf(logs, id, index)]?.term ?? 0;

/** Whether all that a server has is the beginning of the leader's log, as far as the logs that are shown tell. */
export const isBehind = ({ logs }: Situation, leader: ServerView, { lastIndex, lastTerm }: ServerView): boolean =>
  lastIndex < leader.lastIndex &&
  // Where they begin later, an entry of the same term there says so too (Log Matching).
  (lastIndex === 0 || termOf(logs, leader.id, Math.max(lastIndex, logs.first)) === lastTerm);

/** What a leader needs before it commits more. */
export function progressOfLeader(view: Situation, leader: ServerView): CommitProgress {
  return commitProgressOf({
    ...leader,
    termAt: (index) => termOf(view.logs, leader.id, index),
    copiesAt: (index) => quorumStatusForServer(view, leader.id, holdersAt(view, leader.id, index)),
    anyTerm: isRuleOff(view, 'commitsByCount'),
  });
}
