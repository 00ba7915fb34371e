/**
 * The RequestVote handler (Figure 2, §5.2, §5.4.1). It never checks the configuration (RV-6, MC-11). Even a learner
 * votes (LN-2), because it may have been promoted without knowing it.
 */
import { changeTermAndVote, sendAfterTermWrite, sendVote } from '../core/durability.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport, type Fired, rejectedReport } from '../core/reports.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import { requestVoteResponse, type RequestVoteRequest } from '../core/messages.ts';
import { addReport, type StepContext } from '../core/step-context.ts';
import type { Options, ServerId } from '../core/types.ts';

const VOTE_AVAILABLE = actedReport('RV-2');
const UP_TO_DATE = actedReport('RV-3');
const TIMER_RESTARTED = actedReport('RV-5');
const TIMER_NOT_RESET = rejectedReport('RV-5', {});

export function handleRequestVoteRequest(
  context: StepContext,
  from: ServerId,
  request: RequestVoteRequest,
  options: Options,
): void {
  const { currentTerm } = context.server.persistent;
  const granted = grantsVote(context, request, options);
  if (granted && context.server.persistent.votedFor !== request.candidateId) {
    changeTermAndVote(context, currentTerm, request.candidateId);
  }
  if (options.rules.restartsTimerOnVote(granted)) {
    addReport(context, TIMER_RESTARTED);
    restartElectionTimer(context, options);
  } else if (context.server.volatile.role.name !== 'leader') {
    // Don't report this for a leader, which is not waiting for an election timeout.
    addReport(context, TIMER_NOT_RESET);
  }
  const response = requestVoteResponse(currentTerm, granted);
  if (granted) sendVote(context, from, response, options);
  else sendAfterTermWrite(context, from, response, options);
}

/** Runs the three checks of Figure 2 in order, and reports the first one that fails. */
function grantsVote(context: StepContext, request: RequestVoteRequest, options: Options): boolean {
  const { rules } = options;
  const { term, candidateId } = request;
  const { currentTerm, votedFor } = context.server.persistent;
  if (rules.refusesOldCandidate(term, currentTerm)) {
    addReport(context, rejectedReport('RV-1', { term, currentTerm }));
    return false;
  }
  if (!rules.mayVote(votedFor, candidateId)) {
    addReport(context, rejectedReport('RV-2', { votedFor, term: currentTerm }));
    return false;
  }
  if (!passesElectionRestriction(context, request, options)) return false;
  addReport(context, VOTE_AVAILABLE);
  addReport(context, UP_TO_DATE);
  return true;
}

/** RV-3: whether the candidate's log is at least as up-to-date as this server's. Reports the rejection if it is not. */
export function passesElectionRestriction(
  context: StepContext,
  { lastLogTerm, lastLogIndex }: Pick<RequestVoteRequest, 'lastLogTerm' | 'lastLogIndex'>,
  { rules }: Options,
): boolean {
  const { log } = context.server.persistent;
  const ownLastLogTerm = lastTerm(log);
  const ownLastLogIndex = lastIndex(log);
  if (rules.upToDate(lastLogTerm, lastLogIndex, ownLastLogTerm, ownLastLogIndex)) return true;
  addReport(context, rejectedReport('RV-3', { lastLogTerm, lastLogIndex, ownLastLogTerm, ownLastLogIndex }));
  return false;
}

/** Whether a report says that a candidate failed one of the three checks above. */
export const isVoteRejection = ({ rule, verdict }: Fired): boolean =>
  verdict === 'refused' && (rule === 'RV-1' || rule === 'RV-2' || rule === 'RV-3');
