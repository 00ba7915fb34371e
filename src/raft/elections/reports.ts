/** What elections report to the user, and how to recognize those reports. Nothing here affects the protocol. */
import type { RuleId } from '../catalog/index.ts';
import { lastIndex, lastTerm } from '../core/log.ts';
import type { PreVoteRequest, RequestVoteRequest } from '../core/messages.ts';
import { hasQuorum, type Quorum, type QuorumCount, withJointConsensusGroup } from '../core/quorum.ts';
import { reporterOf, reportRejected, reportTookEffect, type RuleReport } from '../core/reports.ts';
import type { StepContext } from '../core/step-context.ts';
import type { Term } from '../core/types.ts';

// The voter

type PreVoteDenialReason = 'hearsLeader' | 'newerTerm' | 'votedFor';
export type VoteDenialReason = PreVoteDenialReason | 'logNotUpToDate';

const DENIAL_REASONS: Readonly<Partial<Record<RuleId, VoteDenialReason>>> = {
  'RV-1': 'newerTerm',
  'RV-2': 'votedFor',
  'RV-3': 'logNotUpToDate',
};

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

export function preVoteGranted(context: StepContext, term: Term): void {
  reportTookEffect(context, 'PV-2', { term });
}

export function preVoteDenied(context: StepContext, { term }: PreVoteRequest, reason: PreVoteDenialReason): void {
  const { currentTerm, votedFor } = context.server.persistent;
  const { leaderId } = context.server.volatile;
  if (reason === 'hearsLeader') reportRejected(context, 'PV-2', { leaderId, term });
  else reportRejected(context, 'PV-2', reason === 'votedFor' ? { term, votedFor } : { term, currentTerm });
}

/** Why a server denied a vote or a pre-vote. Null if the report is about something else. */
export function voteDenialReasonOf({ rule, verdict, facts }: RuleReport): VoteDenialReason | null {
  if (verdict !== 'rejected') return null;
  if (rule !== 'PV-2') return DENIAL_REASONS[rule] ?? null;
  // One rule has three reasons, so this undoes `preVoteDenied`. Traces contain the facts, so their names are fixed.
  if ('leaderId' in facts) return 'hearsLeader';
  return 'votedFor' in facts ? 'votedFor' : 'newerTerm';
}

/** Whether a report gives the reason for a denied vote. */
export const isVoteRejection = ({ rule, verdict }: RuleReport): boolean =>
  verdict === 'rejected' && rule in DENIAL_REASONS;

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

/** Whether a report says that a candidate has a majority. */
export const isElectionWin = ({ rule, verdict }: RuleReport): boolean => verdict === 'tookEffect' && rule === 'EL-3';

export function votesCounted(context: StepContext, quorum: Quorum, count: QuorumCount): void {
  const rule = context.server.volatile.role.name === 'preCandidate' ? 'PV-4' : 'EL-3';
  const facts = withJointConsensusGroup({ votes: count.agreedCount, needed: count.needed }, quorum, count);
  if (hasQuorum(count)) reportTookEffect(context, rule, facts);
  else reportRejected(context, rule, facts);
}
