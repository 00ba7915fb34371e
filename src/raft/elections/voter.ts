/**
 * The RequestVote handler (Figure 2, §5.2, §5.4.1). It never checks the configuration (RV-6, MC-11). Even a learner
 * votes (LN-2), because it may have been promoted without knowing it.
 */
import { changeTerm, sendAfterTermWrite, sendVote } from '../core/durability.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport, type Fired, rejectedReport } from '../core/reports.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import { requestVoteResponse, type RequestVoteRequest } from '../core/messages.ts';
import { report, type Turn } from '../core/turn.ts';
import type { Options, ServerId } from '../core/types.ts';

const VOTE_AVAILABLE = actedReport('RV-2');
const UP_TO_DATE = actedReport('RV-3');
const TIMER_RESTARTED = actedReport('RV-5');
const TIMER_NOT_RESET = rejectedReport('RV-5', {});

export function handleRequestVoteRequest(
  turn: Turn,
  from: ServerId,
  request: RequestVoteRequest,
  options: Options,
): void {
  const { currentTerm } = turn.server.persistent;
  const granted = grantsVote(turn, request, options);
  if (granted && turn.server.persistent.votedFor !== request.candidateId) {
    changeTerm(turn, currentTerm, request.candidateId);
  }
  if (options.rules.restartsTimerOnVote(granted)) {
    report(turn, TIMER_RESTARTED);
    restartElectionTimer(turn, options);
  } else if (turn.server.volatile.role.name !== 'leader') {
    // Don't report this for a leader, which is not waiting for an election timeout.
    report(turn, TIMER_NOT_RESET);
  }
  const response = requestVoteResponse(currentTerm, granted);
  if (granted) sendVote(turn, from, response, options);
  else sendAfterTermWrite(turn, from, response, options);
}

/** Runs the three checks of Figure 2 in order, and reports the first one that fails. */
function grantsVote(turn: Turn, request: RequestVoteRequest, options: Options): boolean {
  const { rules } = options;
  const { term, candidateId } = request;
  const { currentTerm, votedFor } = turn.server.persistent;
  if (rules.refusesOldCandidate(term, currentTerm)) {
    report(turn, rejectedReport('RV-1', { term, currentTerm }));
    return false;
  }
  if (!rules.mayVote(votedFor, candidateId)) {
    report(turn, rejectedReport('RV-2', { votedFor, term: currentTerm }));
    return false;
  }
  if (!passesElectionRestriction(turn, request, options)) return false;
  report(turn, VOTE_AVAILABLE);
  report(turn, UP_TO_DATE);
  return true;
}

/** RV-3: whether the candidate's log is at least as up-to-date as this server's. Reports the rejection if it is not. */
export function passesElectionRestriction(
  turn: Turn,
  { lastLogTerm, lastLogIndex }: Pick<RequestVoteRequest, 'lastLogTerm' | 'lastLogIndex'>,
  { rules }: Options,
): boolean {
  const { log } = turn.server.persistent;
  const ownLastLogTerm = lastTerm(log);
  const ownLastLogIndex = lastIndex(log);
  if (rules.upToDate(lastLogTerm, lastLogIndex, ownLastLogTerm, ownLastLogIndex)) return true;
  report(turn, rejectedReport('RV-3', { lastLogTerm, lastLogIndex, ownLastLogTerm, ownLastLogIndex }));
  return false;
}

/** Whether a report says that a candidate failed one of the three checks above. */
export const isVoteRejection = ({ rule, verdict }: Fired): boolean =>
  verdict === 'refused' && (rule === 'RV-1' || rule === 'RV-2' || rule === 'RV-3');
