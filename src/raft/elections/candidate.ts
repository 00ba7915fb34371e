/** The candidate's side of an election (§5.2): requesting votes, counting them and becoming leader. */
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

const ELECTION_STARTED_REPORT = actedReport('EL-1');
const ELECTION_RETRY_REPORT = actedReport('EL-4');
const RANDOM_TIMEOUT_REPORT = actedReport('EL-2');
const BECAME_LEADER_REPORT = actedReport('EL-5');
const NOOP_APPENDED_REPORT = actedReport('EL-6');

/**
 * EL-1, EL-4: starts an election: increments currentTerm, votes for itself and resets the election timer. `transfer` is
 * true if TimeoutNow caused the election.
 */
export function campaign(turn: Turn, options: Options, transfer: boolean): void {
  const { id, persistent, volatile } = turn.server;
  const { rules } = options;
  report(turn, volatile.role.name === 'candidate' ? ELECTION_RETRY_REPORT : ELECTION_STARTED_REPORT);
  changeTerm(turn, rules.campaignTerm(persistent.currentTerm), id);
  forgetLeader(turn, options);
  changeRole(turn, candidateOf(emptyVoteSlots(turn.server, options)));
  startElectionTimer(turn);
  requestVote(turn, options, transfer);
  countOwnVote(turn, options);
}

/** Returns a slot for each voter and for the candidate, which may have been removed from the configuration (MC-10). */
export const emptyVoteSlots = (server: Server, options: Options): readonly number[] =>
  slotsFor(union(allVotersIn(configurationOf(server, options)), [server.id]), 0);

/** EL-2: a new random timeout makes it unlikely that two candidates collide again. */
export function startElectionTimer(turn: Turn): void {
  report(turn, RANDOM_TIMEOUT_REPORT);
  emit(turn, SET_ELECTION_TIMER);
}

/** EL-1: sends RequestVote to all other voters. The `transfer` flag bypasses leader stickiness (LT-3). */
function requestVote(turn: Turn, options: Options, transfer: boolean): void {
  const plainRequest = voteRequestOf(turn.server);
  const request = transfer ? { ...plainRequest, transfer } : plainRequest;
  const voters = allVotersIn(configurationOf(turn.server, options));
  for (const voter of voters) if (voter !== turn.server.id) sendAfterTermWrite(turn, voter, request, options);
}

/** Builds the RequestVote for the server's current term, with its last index and term for the log check (RV-3). */
export function voteRequestOf({ id, persistent }: Server): RequestVoteRequest {
  const { currentTerm, log } = persistent;
  return requestVoteRequest(currentTerm, id, lastIndex(log), lastTerm(log));
}

/** A candidate counts its own vote once it is on disk (PS-2). If it is the only voter, it then becomes leader. */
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

/**
 * EL-3, JC-1: records a vote, and becomes leader on a majority. Each voter has one slot, so duplicates don't count.
 */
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
 * EL-5: initializes the leader's state. The leader's whole log is normally durable at this point, because its
 * RequestVote messages waited for a later write and the disk completes writes in order.
 */
function becomeLeader(turn: Turn, options: Options): void {
  const { id, persistent, volatile } = turn.server;
  const { rules } = options;
  const { currentTerm, log } = persistent;
  const members = union(membersOf(turn.server, options), [id]);
  const lastLogIndex = lastIndex(log);
  report(turn, BECAME_LEADER_REPORT);
  emit(turn, options.checkQuorum === true ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
  if (options.noop) {
    report(turn, NOOP_APPENDED_REPORT);
    changeLog(turn, append(log, currentTerm, NOOP));
  }
  const nextIndex = slotsFor(members, rules.initialNextIndex(lastLogIndex));
  const matchIndex = slotsFor(members, rules.initialMatchIndex(lastLogIndex));
  const durableIndex = volatile.writes.log <= volatile.writes.written ? lastLogIndex : 0;
  matchIndex[id] = rules.ownCopy(durableIndex, lastIndex(turn.server.persistent.log));
  changeRole(turn, leaderRoleOf(nextIndex, matchIndex, slotsFor(members, 0), NO_PENDING_REQUESTS));
  changeLeaderId(turn, id);
  sendHeartbeats(turn, options);
}
