/** The candidate's side of an election (§5.2): requesting votes, counting them and becoming leader. */
import { NO_PENDING_REQUESTS } from '../core/client-responses.ts';
import { configurationOf, allVotersIn, membersOf, union } from '../core/configuration.ts';
import { changeLog, changeTermAndVote, sendAfterTermWrite } from '../core/durability.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { append, lastIndex, lastTerm, NOOP } from '../core/log.ts';
import { requestVoteRequest, type RequestVoteRequest, type RequestVoteResponse } from '../core/messages.ts';
import { countVotes, hasQuorum, withJointConsensusGroup } from '../core/quorum.ts';
import { sendHeartbeats } from '../replication/leader.ts';
import { createCandidateRole, createLeaderRole, perServerArray, withServerValue } from '../core/state.ts';
import { dropStaleResponse, forgetLeader } from '../roles/terms.ts';
import { CLEAR_ELECTION_TIMER, SET_ELECTION_TIMER } from '../core/timers.ts';
import { changeLeaderId, changeRole, emitEffect, addReport, type StepContext } from '../core/step-context.ts';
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
export function campaign(context: StepContext, options: Options, transfer: boolean): void {
  const { id, persistent, volatile } = context.server;
  const { rules } = options;
  addReport(context, volatile.role.name === 'candidate' ? ELECTION_RETRY_REPORT : ELECTION_STARTED_REPORT);
  changeTermAndVote(context, rules.campaignTerm(persistent.currentTerm), id);
  forgetLeader(context, options);
  changeRole(context, createCandidateRole(emptyBallots(context.server, options)));
  startElectionTimer(context);
  requestVote(context, options, transfer);
  countOwnVote(context, options);
}

/** Returns a slot for each voter and for the candidate, which may have been removed from the configuration (MC-10). */
export const emptyBallots = (server: Server, options: Options): readonly number[] =>
  perServerArray(union(allVotersIn(configurationOf(server, options)), [server.id]), 0);

/** EL-2: a new random timeout makes it unlikely that two candidates collide again. */
export function startElectionTimer(context: StepContext): void {
  addReport(context, RANDOM_TIMEOUT_REPORT);
  emitEffect(context, SET_ELECTION_TIMER);
}

/** EL-1: sends RequestVote to all other voters. The `transfer` flag bypasses leader stickiness (LT-3). */
function requestVote(context: StepContext, options: Options, transfer: boolean): void {
  const plainRequest = voteRequestOf(context.server);
  const request = transfer ? { ...plainRequest, transfer } : plainRequest;
  const voters = allVotersIn(configurationOf(context.server, options));
  for (const voter of voters) if (voter !== context.server.id) sendAfterTermWrite(context, voter, request, options);
}

/** Builds the RequestVote for the server's current term, with its last index and term for the log check (RV-3). */
export function voteRequestOf({ id, persistent }: Server): RequestVoteRequest {
  const { currentTerm, log } = persistent;
  return requestVoteRequest(currentTerm, id, lastIndex(log), lastTerm(log));
}

/** A candidate counts its own vote once it is on disk (PS-2). If it is the only voter, it then becomes leader. */
export function countOwnVote(context: StepContext, options: Options): void {
  const { id, volatile } = context.server;
  const { role, writes } = volatile;
  // A slot in `votes` is 0 until that vote is counted. `rules.ownVote` says whether the vote is on disk.
  if (role.name !== 'candidate' || role.votes[id] !== 0 || !options.rules.ownVote(writes)) return;
  countVote(context, id, true, options);
}

export function handleRequestVoteResponse(
  context: StepContext,
  from: ServerId,
  response: RequestVoteResponse,
  options: Options,
): void {
  const { persistent, volatile } = context.server;
  if (options.rules.staleVote(response.term, persistent.currentTerm) || volatile.role.name !== 'candidate') {
    dropStaleResponse(context, response.term);
    return;
  }
  countVote(context, from, response.voteGranted, options);
}

/**
 * EL-3, JC-1: records a vote, and becomes leader on a majority. Each voter has one slot, so duplicates don't count.
 */
function countVote(context: StepContext, from: ServerId, granted: boolean, options: Options): void {
  const { role } = context.server.volatile;
  if (role.name !== 'candidate') return;
  const { rules } = options;
  const ballots = withServerValue(role.votes, from, rules.ballot(role.votes[from]!, granted));
  if (ballots !== role.votes) changeRole(context, createCandidateRole(ballots));
  const { id } = context.server;
  // The sets of voters that each need a majority: two during joint consensus, and otherwise one.
  const groups = rules.groups(configurationOf(context.server, options));
  const count = countVotes(ballots, groups, id, rules);
  const facts = withJointConsensusGroup({ votes: count.agreedCount, needed: count.needed }, groups, count);
  if (!hasQuorum(count)) {
    addReport(context, rejectedReport('EL-3', facts));
    return;
  }
  addReport(context, actedReportWithFacts('EL-3', facts));
  becomeLeader(context, options);
}

/**
 * EL-5: initializes the leader's state. The leader's whole log is normally durable at this point, because its
 * RequestVote messages waited for a later write and the disk completes writes in order.
 */
function becomeLeader(context: StepContext, options: Options): void {
  const { id, persistent, volatile } = context.server;
  const { rules } = options;
  const { currentTerm, log } = persistent;
  const members = union(membersOf(context.server, options), [id]);
  const lastLogIndex = lastIndex(log);
  addReport(context, BECAME_LEADER_REPORT);
  emitEffect(context, options.checkQuorum === true ? SET_ELECTION_TIMER : CLEAR_ELECTION_TIMER);
  if (options.noop) {
    addReport(context, NOOP_APPENDED_REPORT);
    changeLog(context, append(log, currentTerm, NOOP));
  }
  const nextIndex = perServerArray(members, rules.initialNextIndex(lastLogIndex));
  const matchIndex = perServerArray(members, rules.initialMatchIndex(lastLogIndex));
  // `writes.log` is the id of the disk write that contains the log, and `writes.written` is the last durable write.
  const durableIndex = volatile.writes.log <= volatile.writes.written ? lastLogIndex : 0;
  matchIndex[id] = rules.ownCopy(durableIndex, lastIndex(context.server.persistent.log));
  changeRole(context, createLeaderRole(nextIndex, matchIndex, perServerArray(members, 0), NO_PENDING_REQUESTS));
  changeLeaderId(context, id);
  sendHeartbeats(context, options);
}
