/** PreVote (diss. §9.6): a server starts an election only after a majority has granted its pre-vote. */
import { configurationOf, allVotersIn } from '../core/configuration.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { campaign, startElectionTimer, emptyBallots } from './candidate.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import { clearLeaderContact, hasRecentLeaderContact } from '../roles/leader-stickiness.ts';
import { preVoteRequest, preVoteResponse, type PreVoteRequest, type PreVoteResponse } from '../core/messages.ts';
import { countVotes, hasQuorum, withJointConsensusGroup } from '../core/quorum.ts';
import { createPreCandidateRole, withServerValue } from '../core/state.ts';
import { dropStaleResponse } from '../roles/terms.ts';
import { changeLeaderId, changeRole, addReport, type StepContext } from '../core/step-context.ts';
import { NOBODY, type Options, type ServerId } from '../core/types.ts';
import { passesElectionRestriction } from './voter.ts';

const PRE_VOTE_STARTED = actedReport('PV-1');
const TIMER_RESTARTED = actedReport('PV-4');

/**
 * PV-1: sends PreVote requests for the next term. No server changes currentTerm or votedFor, but this server stops
 * redirecting clients to the old leader (EL-8).
 */
export function preCampaign(context: StepContext, options: Options): void {
  const { id, persistent } = context.server;
  const { currentTerm, log } = persistent;
  addReport(context, PRE_VOTE_STARTED);
  clearLeaderContact(context);
  changeRole(context, createPreCandidateRole(emptyBallots(context.server, options)));
  changeLeaderId(context, NOBODY);
  startElectionTimer(context);
  const request = preVoteRequest(options.rules.campaignTerm(currentTerm), id, lastIndex(log), lastTerm(log));
  const voters = allVotersIn(configurationOf(context.server, options));
  for (const voter of voters) if (voter !== id) sendAfterTermWrite(context, voter, request, options);
  countPreVote(context, id, true, options);
}

/**
 * PV-2: decides like RequestVote, but also denies if the server has recently heard from a leader. No state changes.
 */
export function handlePreVoteRequest(
  context: StepContext,
  from: ServerId,
  request: PreVoteRequest,
  options: Options,
): void {
  const { rules } = options;
  const granted = wouldVote(context, request, options);
  // PV-4: a pre-vote is not a vote, so only a disabled rule resets the timer here.
  if (rules.restartsTimerOnPreVote(granted)) {
    addReport(context, TIMER_RESTARTED);
    restartElectionTimer(context, options);
  }
  const { currentTerm } = context.server.persistent;
  const term = granted ? rules.termOfPreVote(request.term, currentTerm) : currentTerm;
  if (granted) addReport(context, actedReportWithFacts('PV-2', { term }));
  sendAfterTermWrite(context, from, preVoteResponse(term, granted), options);
}

function wouldVote(context: StepContext, request: PreVoteRequest, options: Options): boolean {
  const { term, candidateId } = request;
  const { currentTerm, votedFor } = context.server.persistent;
  const { leaderId } = context.server.volatile;
  // A sender that is one term behind proposes this server's current term, which may already have a leader.
  if (hasRecentLeaderContact(context.server) || (term === currentTerm && leaderId !== NOBODY)) {
    addReport(context, rejectedReport('PV-2', { leaderId, term }));
    return false;
  }
  if (term < currentTerm) {
    addReport(context, rejectedReport('PV-2', { term, currentTerm }));
    return false;
  }
  if (term === currentTerm && !options.rules.mayVote(votedFor, candidateId)) {
    addReport(context, rejectedReport('PV-2', { term, votedFor }));
    return false;
  }
  return passesElectionRestriction(context, request, options);
}

/** PV-3: a granted pre-vote carries the proposed term, which the pre-candidate has not entered yet. */
export function handlePreVoteResponse(
  context: StepContext,
  from: ServerId,
  response: PreVoteResponse,
  options: Options,
): void {
  const { persistent, volatile } = context.server;
  const proposedTerm = options.rules.campaignTerm(persistent.currentTerm);
  const { term, voteGranted } = response;
  if (volatile.role.name !== 'preCandidate' || term !== (voteGranted ? proposedTerm : persistent.currentTerm)) {
    dropStaleResponse(context, term);
    return;
  }
  countPreVote(context, from, voteGranted, options);
}

/** PV-4: records a pre-vote, and starts the real election (EL-1) once a majority has granted one. */
function countPreVote(context: StepContext, from: ServerId, granted: boolean, options: Options): void {
  const { role } = context.server.volatile;
  if (role.name !== 'preCandidate') return;
  const { rules } = options;
  const ballots = withServerValue(role.votes, from, rules.ballot(role.votes[from]!, granted));
  if (ballots !== role.votes) changeRole(context, createPreCandidateRole(ballots));
  const { id } = context.server;
  const groups = rules.groups(configurationOf(context.server, options));
  const count = countVotes(ballots, groups, id, rules);
  const facts = withJointConsensusGroup({ votes: count.agreedCount, needed: count.needed }, groups, count);
  if (!hasQuorum(count)) {
    addReport(context, rejectedReport('PV-4', facts));
    return;
  }
  addReport(context, actedReportWithFacts('PV-4', facts));
  // `false` means that the election is not part of a leadership transfer.
  campaign(context, options, false);
}
