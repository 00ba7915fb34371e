/** PreVote (diss. §9.6): a server starts an election only after a majority has granted its pre-vote. */
import { configurationOf, allVotersIn } from '../core/configuration.ts';
import { sendAfterTermWrite } from '../core/durability.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { campaign, startElectionTimer, emptyVoteSlots } from './candidate.ts';
import { actedReport, actedReportWithFacts, rejectedReport } from '../core/reports.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import { clearLeaderContact, hasRecentLeaderContact } from '../roles/leader-stickiness.ts';
import { preVoteRequest, preVoteResponse, type PreVoteRequest, type PreVoteResponse } from '../core/messages.ts';
import { countVotes, hasQuorum, withGroup } from '../core/quorum.ts';
import { preCandidateOf, withSlot } from '../core/state.ts';
import { dropStaleResponse } from '../roles/terms.ts';
import { changeLeaderId, changeRole, report, type Turn } from '../core/turn.ts';
import { NOBODY, type Options, type ServerId } from '../core/types.ts';
import { passesElectionRestriction } from './voter.ts';

const PRE_VOTE_STARTED = actedReport('PV-1');
const TIMER_RESTARTED = actedReport('PV-4');

/**
 * PV-1: sends PreVote requests for the next term. No server changes currentTerm or votedFor, but this server stops
 * redirecting clients to the old leader (EL-8).
 */
export function preCampaign(turn: Turn, options: Options): void {
  const { id, persistent } = turn.server;
  const { currentTerm, log } = persistent;
  report(turn, PRE_VOTE_STARTED);
  clearLeaderContact(turn);
  changeRole(turn, preCandidateOf(emptyVoteSlots(turn.server, options)));
  changeLeaderId(turn, NOBODY);
  startElectionTimer(turn);
  const request = preVoteRequest(options.rules.campaignTerm(currentTerm), id, lastIndex(log), lastTerm(log));
  const voters = allVotersIn(configurationOf(turn.server, options));
  for (const voter of voters) if (voter !== id) sendAfterTermWrite(turn, voter, request, options);
  countPreVote(turn, id, true, options);
}

/**
 * PV-2: decides like RequestVote, but also denies if the server has recently heard from a leader. No state changes.
 */
export function handlePreVoteRequest(turn: Turn, from: ServerId, request: PreVoteRequest, options: Options): void {
  const { rules } = options;
  const granted = wouldVote(turn, request, options);
  // PV-4: a pre-vote is not a vote, so only a broken rule resets the timer here.
  if (rules.restartsTimerOnPreVote(granted)) {
    report(turn, TIMER_RESTARTED);
    restartElectionTimer(turn, options);
  }
  const { currentTerm } = turn.server.persistent;
  const term = granted ? rules.termOfPreVote(request.term, currentTerm) : currentTerm;
  if (granted) report(turn, actedReportWithFacts('PV-2', { term }));
  sendAfterTermWrite(turn, from, preVoteResponse(term, granted), options);
}

function wouldVote(turn: Turn, request: PreVoteRequest, options: Options): boolean {
  const { term, candidateId } = request;
  const { currentTerm, votedFor } = turn.server.persistent;
  const { leaderId } = turn.server.volatile;
  // A sender that is one term behind proposes this server's current term, which may already have a leader.
  if (hasRecentLeaderContact(turn.server) || (term === currentTerm && leaderId !== NOBODY)) {
    report(turn, rejectedReport('PV-2', { leaderId, term }));
    return false;
  }
  if (term < currentTerm) {
    report(turn, rejectedReport('PV-2', { term, currentTerm }));
    return false;
  }
  if (term === currentTerm && !options.rules.mayVote(votedFor, candidateId)) {
    report(turn, rejectedReport('PV-2', { term, votedFor }));
    return false;
  }
  return passesElectionRestriction(turn, request, options);
}

/** PV-3: a granted pre-vote carries the proposed term, which the pre-candidate has not entered yet. */
export function handlePreVoteResponse(turn: Turn, from: ServerId, response: PreVoteResponse, options: Options): void {
  const { persistent, volatile } = turn.server;
  const proposedTerm = options.rules.campaignTerm(persistent.currentTerm);
  const { term, voteGranted } = response;
  if (volatile.role.name !== 'preCandidate' || term !== (voteGranted ? proposedTerm : persistent.currentTerm)) {
    dropStaleResponse(turn, term);
    return;
  }
  countPreVote(turn, from, voteGranted, options);
}

/** PV-4: records a pre-vote, and starts the real election (EL-1) once a majority has granted one. */
function countPreVote(turn: Turn, from: ServerId, granted: boolean, options: Options): void {
  const { role } = turn.server.volatile;
  if (role.name !== 'preCandidate') return;
  const { rules } = options;
  const ballots = withSlot(role.votes, from, rules.ballot(role.votes[from]!, granted));
  if (ballots !== role.votes) changeRole(turn, preCandidateOf(ballots));
  const { id } = turn.server;
  const groups = rules.groups(configurationOf(turn.server, options));
  const count = countVotes(ballots, groups, id, rules);
  const facts = withGroup({ votes: count.agreed, needed: count.needed }, groups, count);
  if (!hasQuorum(count)) {
    report(turn, rejectedReport('PV-4', facts));
    return;
  }
  report(turn, actedReportWithFacts('PV-4', facts));
  campaign(turn, options, false);
}
