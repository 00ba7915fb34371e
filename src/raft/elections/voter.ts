/**
 * RequestVote at the receiver (Figure 2, §5.2, §5.4.1). It never asks who the candidate is to it, nor what it is itself (RV-6,
 * MC-11): a learner votes as well (LN-2), because the others may count it as a voter before it knows.
 */
import { changeTerm, sendAfterTermWrite, sendVote } from '../core/durability.ts';
import { restartElectionTimer } from '../roles/election-timer.ts';
import { actedReport, type Fired, rejectedReport } from '../core/reports.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import { requestVoteResponse, type RequestVoteRequest } from '../core/messages.ts';
import { report, type Turn } from '../core/turn.ts';
import type { Options, ServerId } from '../core/types.ts';

const VOTE_FREE = actedReport('RV-2');
const UP_TO_DATE = actedReport('RV-3');
const TIMER_RESTARTED = actedReport('RV-5');
const TIMER_RUNS_ON = rejectedReport('RV-5', {});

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
    // A leader has no election timer that could run on.
    report(turn, TIMER_RUNS_ON);
  }
  const response = requestVoteResponse(currentTerm, granted);
  if (granted) sendVote(turn, from, response, options);
  else sendAfterTermWrite(turn, from, response, options);
}

/** The three questions of Figure 2 in their order; the first "no" is the reason. */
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
  report(turn, VOTE_FREE);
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
