/** Elections as the candidate sees them (§5.2): asking for votes, counting them, becoming leader. */
import { NO_PENDING_REQUESTS } from '../core/client-responses.ts';
import { configurationOf, allVotersIn, membersOf, union } from '../core/configuration.ts';
import { changeLog, changeTerm, sendAfterTermWrite } from '../core/durability.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { append, lastIndex, lastTerm, NOOP } from '../core/log.ts';
import { requestVoteRequest, type RequestVoteRequest, type RequestVoteResponse } from '../core/messages.ts';
import { countVotes, hasQuorum, withGroup } from '../core/quorum.ts';
import { sendHeartbeats } from '../replication/leader.ts';
import { candidateOf, leaderRoleOf, slotsFor, withSlot } from '../core/state.ts';
import { dropStaleResponse, forgetLeader } from '../roles/terms.ts';
import { CLEAR_ELECTION_TIMER, SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeLeaderId, changeRole, emit, report, type Turn } from '../core/turn.ts';
import type { Options, Server, ServerId } from '../core/types.ts';

const STARTED = actedReport('EL-1');
const STARTED_AGAIN = actedReport('EL-4');
const TIMER_DRAWN = actedReport('EL-2');
const LEADING = actedReport('EL-5');
const NOOP_APPENDED = actedReport('EL-6');

/**
 * EL-1, EL-4: a new term, a vote for itself, a fresh timer. Nobody was heard of for an election timeout, or the leader
 * itself has asked for it (`transfer`).
 */
export function campaign(turn: Turn, options: Options, transfer: boolean): void {
  const { id, persistent, volatile } = turn.server;
  const { rules } = options;
  report(turn, volatile.role.name === 'candidate' ? STARTED_AGAIN : STARTED);
  changeTerm(turn, rules.campaignTerm(persistent.currentTerm), id);
  forgetLeader(turn, options);
  changeRole(turn, candidateOf(emptyVoteSlots(turn.server, options)));
  startElectionTimer(turn);
  requestVote(turn, options, transfer);
  countOwnVote(turn, options);
}

/** One slot for each whose vote counts, and for the candidate, which may have been removed (MC-10). */
export const emptyVoteSlots = (server: Server, options: Options): readonly number[] =>
  slotsFor(union(allVotersIn(configurationOf(server, options)), [server.id]), 0);

/** EL-2: two that ask at the same time will hardly ask together again. */
export function startElectionTimer(turn: Turn): void {
  report(turn, TIMER_DRAWN);
  emit(turn, SET_ELECTION_TIMER);
}

/** EL-1: asks all others in parallel. LT-3: the flag tells loyal voters that their leader wants this. */
function requestVote(turn: Turn, options: Options, transfer: boolean): void {
  const asked = voteRequestOf(turn.server);
  const request = transfer ? { ...asked, transfer } : asked;
  const voters = allVotersIn(configurationOf(turn.server, options));
  for (const voter of voters) if (voter !== turn.server.id) sendAfterTermWrite(turn, voter, request, options);
}

/** What a candidate asks with in its term: the one message that says how far its log goes (RV-3). */
export function voteRequestOf({ id, persistent }: Server): RequestVoteRequest {
  const { currentTerm, log } = persistent;
  return requestVoteRequest(currentTerm, id, lastIndex(log), lastTerm(log));
}

/** A candidate counts its own vote when its disk holds it (PS-2); alone in its cluster, it then leads at once. */
export function countOwnVote(turn: Turn, options: Options): void {
  const { id, volatile } = turn.server;
  const { role, writes } = volatile;
  if (role.name !== 'candidate' || role.votes[id] !== 0 || !options.rules.ownVote(writes)) return;
  countVote(turn, id, true, options);
}

export function handleRequestVoteResponse(
  turn: Turn,
  from: ServerId,
  response: RequestVoteResponse,
  options: Options,
): void {
  const { persistent, volatile } = turn.server;
  if (options.rules.staleVote(response.term, persistent.currentTerm) || volatile.role.name !== 'candidate') {
    dropStaleResponse(turn, response.term);
    return;
  }
  countVote(turn, from, response.voteGranted, options);
}

/** EL-3, JC-1: one slot a voter, so nobody counts twice; a majority of the whole configuration wins. */
function countVote(turn: Turn, from: ServerId, granted: boolean, options: Options): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'candidate') return;
  const { rules } = options;
  const ballots = withSlot(role.votes, from, rules.ballot(role.votes[from]!, granted));
  if (ballots !== role.votes) changeRole(turn, candidateOf(ballots));
  const { id } = turn.server;
  const groups = rules.groups(configurationOf(turn.server, options));
  const count = countVotes(ballots, groups, id, rules);
  const facts = withGroup({ votes: count.agreed, needed: count.needed }, groups, count);
  if (!hasQuorum(count)) {
    report(turn, rejectedReport('EL-3', facts));
    return;
  }
  report(turn, actedReportWithFacts('EL-3', facts));
  becomeLeader(turn, options);
}

/**
 * EL-5: a new leader assumes that every log ends like its own and knows of no copy but its own durable one. Whoever
 * wins has sent requests, which waited for its write; the disk works in order, so by then it holds the whole log.
 */
function becomeLeader(turn: Turn, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  const { rules } = options;
  const { currentTerm, log } = persistent;
  const members = union(membersOf(turn.server, options), [id]);
  const last = lastIndex(log);
  report(turn, LEADING);
  emit(turn, options.checkQuorum === true ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
  if (options.noop) {
    report(turn, NOOP_APPENDED);
    changeLog(turn, append(log, currentTerm, NOOP));
  }
  const nextIndex = slotsFor(members, rules.initialNextIndex(last));
  const matchIndex = slotsFor(members, rules.initialMatchIndex(last));
  const durable = volatile.writes.log <= volatile.writes.written ? last : 0;
  matchIndex[id] = rules.ownCopy(durable, lastIndex(turn.server.persistent.log));
  changeRole(turn, leaderRoleOf(nextIndex, matchIndex, slotsFor(members, 0), NO_PENDING_REQUESTS));
  changeLeaderId(turn, id);
  sendHeartbeats(turn, options);
}
