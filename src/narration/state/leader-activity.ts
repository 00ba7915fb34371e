/**
 * What a leader is about besides its log, for the headline: it hands over, it sends a snapshot, or somebody wants to lead in
 * its place whom the others do not hear out.
 */
import type { ServerId } from '../../raft/core/types.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import type { RichText } from '../core/parts.ts';
import { serverReachability } from './cluster-status.ts';
import type { StateMessages } from './state-text.ts';
import { quorumStatusForServer, type ClusterView, isCut, type ServerView, serversOf } from './cluster-view.ts';

export interface LeaderActivity {
  readonly text: RichText;
  readonly support: RichText;
}

/** Of a leader that a majority follows; undefined where its log tells most. */
export const leaderActivityOf = (
  view: ClusterView,
  leader: ServerView,
  words: StateMessages,
): LeaderActivity | undefined =>
  handover(view, leader, words) ?? snapshot(view, leader, words) ?? rivalry(view, leader, words);

function handover(view: ClusterView, { id, lastIndex, transferee = 0 }: ServerView, words: StateMessages) {
  const successor = view.servers[transferee];
  if (transferee === 0 || successor === undefined) return undefined;
  return {
    text: words.handsOver(id, transferee),
    support: words.untilItLeads(id, transferee, successor.lastIndex < lastIndex),
  };
}

function snapshot(
  view: ClusterView,
  { id, lastIndex, snapshotIndex = 0, sending = [] }: ServerView,
  words: StateMessages,
) {
  const near = serverReachability(view, id).back;
  const behind = sending.filter(({ to, last }) => near.includes(to) && (view.servers[to]?.lastIndex ?? last) < last);
  const [first] = behind;
  if (first === undefined) return undefined;
  const ids = behind.map(({ to }) => to).sort((a, b) => a - b);
  return {
    text: words.sendsSnapshot(id, ids),
    support: words.snapshotCovers(first.last, snapshotIndex + 1, lastIndex),
  };
}

/** Whoever is in a newer term ends the leadership by that alone, when the leader hears of it (TM-1). */
function rivalry(view: ClusterView, { id, currentTerm }: ServerView, words: StateMessages) {
  const rival = rivalsOf(view).find((one) => {
    return one.role === 'preCandidate' && one.currentTerm <= currentTerm && isHeldBack(view, one);
  });
  return rival && { text: words.keepsLeading(id, rival.id), support: words.tooFewWould(rival.id) };
}

/** Who wants to lead and can talk with a majority. */
const rivalsOf = (view: ClusterView): readonly ServerView[] =>
  serversOf(view).filter(
    ({ id, status, role }) =>
      status === 'up' &&
      /andidate$/.test(role) &&
      hasQuorum(quorumStatusForServer(view, id, serverReachability(view, id).back)),
  );

/** Whom a leader keeps from being replaced although it can commit nothing itself, and who still hears it (scenario 18). */
export function rivalsBlockedBy(view: ClusterView, { id, currentTerm }: ServerView) {
  const loyal = serversOf(view).filter((one) => {
    return (
      one.status === 'up' && one.hearsLeader === true && one.currentTerm === currentTerm && !isCut(view, id, one.id)
    );
  });
  const rivals = rivalsOf(view).filter((rival) => isHeldBack(view, rival));
  return loyal.length === 0 || rivals.length === 0 ? undefined : { loyal: idsOf(loyal), rivals: idsOf(rivals) };
}
const idsOf = (servers: readonly ServerView[]): readonly ServerId[] => servers.map(({ id }) => id);

/**
 * PV-2, CQ-3: so many hear a leader that the others are no majority. Who has begun a term is ignored by loyal voters only.
 */
function isHeldBack(view: ClusterView, rival: ServerView): boolean {
  if (rival.role !== 'preCandidate' && view.network.options?.stickiness !== true) return false;
  const near = serverReachability(view, rival.id).back;
  const may = serversOf(view).filter(({ id, role, hearsLeader = false }) => {
    return rival.votes[id] === 1 || (near.includes(id) && role !== 'leader' && !hearsLeader);
  });
  return !hasQuorum(quorumStatusForServer(view, rival.id, idsOf(may)));
}
