/** What elections report to the user, and how to recognize those reports. Nothing here affects the protocol. */
import { lastIndex, lastTerm } from '../core/log.ts';
import type { PreVoteRequest, RequestVoteRequest } from '../core/messages.ts';
import { hasQuorum, type Quorum, type QuorumCount, withJointConsensusGroup } from '../core/quorum.ts';
import { reporterOf, reportRejected, reportTookEffect, type RuleReport } from '../core/reports.ts';
import type { StepContext } from '../core/step-context.ts';

// The voter

export const timerResetByVote = reporterOf('RV-5');
export const timerResetByPreVote = reporterOf('PV-4');
const timerNotReset = reporterOf('RV-5', 'rejected');
const voteAvailable = reporterOf('RV-2');
const logUpToDate = reporterOf('RV-3');

export function timerNotResetByVote(context: StepContext): void {
  // A leader is not waiting for an election timeout.
  if (context.server.volatile.role.name !== 'leader') timerNotReset(context);
}

export function voteGranted(context: StepContext): void {
  voteAvailable(context);
  logUpToDate(context);
}

export function staleRequestVote(context: StepContext, { term }: RequestVoteRequest): void {
  reportRejected(context, 'RV-1', { term, currentTerm: context.server.persistent.currentTerm });
}

export function alreadyVoted(context: StepContext): void {
  const { currentTerm, votedFor } = context.server.persistent;
  reportRejected(context, 'RV-2', { votedFor, term: currentTerm });
}

export function logNotUpToDate(context: StepContext, request: RequestVoteRequest | PreVoteRequest): void {
  const { lastLogTerm, lastLogIndex } = request;
  const { log } = context.server.persistent;
  const facts = { lastLogTerm, lastLogIndex, ownLastLogTerm: lastTerm(log), ownLastLogIndex: lastIndex(log) };
  reportRejected(context, 'RV-3', facts);
}

/** Whether a report gives the reason for a denied vote. */
export const isVoteRejection = ({ rule, verdict }: RuleReport): boolean =>
  verdict === 'rejected' && (rule === 'RV-1' || rule === 'RV-2' || rule === 'RV-3');

// The candidate

export const preVoteStarted = reporterOf('PV-1');
export const timeoutRandomized = reporterOf('EL-2');
export const becameLeader = reporterOf('EL-5');
export const noopAppended = reporterOf('EL-6');
const firstElectionStarted = reporterOf('EL-1');
const electionRetried = reporterOf('EL-4');

/** Call this before the role changes. */
export function electionStarted(context: StepContext): void {
  if (context.server.volatile.role.name === 'candidate') electionRetried(context);
  else firstElectionStarted(context);
}

export function votesCounted(context: StepContext, quorum: Quorum, count: QuorumCount): void {
  const rule = context.server.volatile.role.name === 'preCandidate' ? 'PV-4' : 'EL-3';
  const facts = withJointConsensusGroup({ votes: count.agreedCount, needed: count.needed }, quorum, count);
  if (hasQuorum(count)) reportTookEffect(context, rule, facts);
  else reportRejected(context, rule, facts);
}
