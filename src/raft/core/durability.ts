/**
 * Orders disk writes before the messages that depend on them (Figure 2: "updated on stable storage before responding to
 * RPCs"). A server never blocks on its disk: it updates its state in memory and emits its messages immediately. Each
 * `send` effect names the write that it depends on (`after`), and the caller of `step` holds the message until that
 * write completes.
 *
 * Writes are numbered and complete in order, so a single number, `writes.written`, records the disk's progress.
 * `writes.term` and `writes.log` are the numbers of the writes that contain the current term and vote, and the current
 * log.
 */
import { lastIndex, type Log } from './log.ts';
import type { Message } from './messages.ts';
import { reporterOf } from './reports.ts';
import { activeRules } from './rules.ts';
import { joinLists } from './short-lists.ts';
import { createPersistentState, createServerState } from './state.ts';
import { emitEffect, type StepContext } from './step-context.ts';
import {
  type Effect,
  NO_WRITE,
  type Persistent,
  type ServerId,
  type Step,
  type Term,
  type WriteId,
  type Writes,
} from './types.ts';

/** Whether the current values of currentTerm and votedFor are on disk. */
export const isTermDurable = (writes: Writes): boolean => writes.term <= writes.written;

export const isLogDurable = (writes: Writes): boolean => writes.log <= writes.written;

export const DURABILITY_RULES = {
  /** A message that contains currentTerm (rule PS-1) or a vote (rule RV-4) waits until they are on disk. */
  pendingTermWrite: (writes: Writes): WriteId => (isTermDurable(writes) ? NO_WRITE : writes.term),
  /** An acknowledgment of log entries waits until the log is on disk (rule PS-3). */
  pendingLogWrite: (writes: Writes): WriteId => (isLogDurable(writes) ? NO_WRITE : writes.log),
};

const reportWaitsForTerm = reporterOf('PS-1');
const reportWaitsForVote = reporterOf('RV-4');
const reportWaitsForLog = reporterOf('PS-3');

/** Changes currentTerm or votedFor, and issues a disk write, because both are persistent (rules PS-1, PS-2). */
export function changeTermAndVote(context: StepContext, currentTerm: Term, votedFor: ServerId): void {
  const { persistent, volatile } = context.server;
  const issued = issueWrite(context);
  const writes = { issued, written: volatile.writes.written, term: issued, log: volatile.writes.log };
  changePersistent(context, createPersistentState(currentTerm, votedFor, persistent.log), writes);
}

/** Changes the log, and issues a disk write, because the log is persistent (rule PS-3). */
export function changeLog(context: StepContext, log: Log): void {
  const { persistent, volatile } = context.server;
  const issued = issueWrite(context);
  const writes = { issued, written: volatile.writes.written, term: volatile.writes.term, log: issued };
  changePersistent(context, createPersistentState(persistent.currentTerm, persistent.votedFor, log), writes);
}

/** All changes in one step share a single atomic write. */
function issueWrite(context: StepContext): WriteId {
  if (context.issuedWrite === NO_WRITE) context.issuedWrite = context.server.volatile.writes.issued + 1;
  return context.issuedWrite;
}

function changePersistent(context: StepContext, persistent: Persistent, writes: Writes): void {
  const { commitIndex, lastApplied, leaderId, role, reads } = context.server.volatile;
  const volatile = { commitIndex, lastApplied, leaderId, role, writes, reads };
  context.server = createServerState(context.server.id, persistent, volatile);
}

/** Ends the step. The disk write is the first effect, because the step's messages may wait for it. */
export function finishStep(context: StepContext): Step {
  const { issuedWrite: write } = context;
  if (write !== NO_WRITE) {
    const { persistent } = context.server;
    const persist: Effect = { type: 'persist', write, persistent, lastIndex: lastIndex(persistent.log) };
    context.effects = joinLists([persist], context.effects);
  }
  return context;
}

/** Sends a message that contains currentTerm once that term is on disk (rule PS-1). */
export function sendAfterTermWrite(context: StepContext, to: ServerId, message: Message): void {
  const termWrite = activeRules(DURABILITY_RULES, context.options).pendingTermWrite(context.server.volatile.writes);
  if (termWrite !== NO_WRITE) reportWaitsForTerm(context);
  emitEffect(context, { type: 'send', to, message, after: termWrite });
}

/** Sends a granted vote once votedFor is on disk (rule RV-4). The same write contains currentTerm. */
export function sendAfterVoteWrite(context: StepContext, to: ServerId, message: Message): void {
  const voteWrite = activeRules(DURABILITY_RULES, context.options).pendingTermWrite(context.server.volatile.writes);
  if (voteWrite !== NO_WRITE) reportWaitsForVote(context);
  emitEffect(context, { type: 'send', to, message, after: voteWrite });
}

/** Sends an acknowledgment once both the log and currentTerm are on disk (rule PS-3). */
export function sendAfterLogWrite(context: StepContext, to: ServerId, message: Message): void {
  const rules = activeRules(DURABILITY_RULES, context.options);
  const { writes } = context.server.volatile;
  const termWrite = rules.pendingTermWrite(writes);
  const logWrite = rules.pendingLogWrite(writes);
  if (termWrite !== NO_WRITE) reportWaitsForTerm(context);
  if (logWrite !== NO_WRITE) reportWaitsForLog(context);
  emitEffect(context, { type: 'send', to, message, after: Math.max(termWrite, logWrite) });
}
