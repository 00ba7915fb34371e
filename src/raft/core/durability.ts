/**
 * Orders disk writes before the messages that depend on them (Figure 2: "updated on stable storage before responding to
 * RPCs"). A server never blocks on its disk: it updates its state in memory, and its messages wait for the write.
 * Writes are numbered and complete in order, so a single number records the disk's progress.
 */
import { actedReport } from './reports.ts';
import { lastIndex, type Log } from './log.ts';
import { joinLists } from './short-lists.ts';
import { createPersistentState, createServerState, createVolatileState, createWriteProgress } from './state.ts';
import { emitEffect, addReport, type StepContext } from './step-context.ts';
import type { Message } from './messages.ts';
import type { Effect, Options, Persistent, ServerId, Step, Term, WriteId } from './types.ts';

// `actedReport` records that a rule took effect.
const WAITS_FOR_TERM_REPORT = actedReport('PS-1');
const WAITS_FOR_VOTE_REPORT = actedReport('RV-4');
const WAITS_FOR_LOG_REPORT = actedReport('PS-3');

/** Changes currentTerm or votedFor, and issues a disk write (PS-1, PS-2). */
export function changeTermAndVote(context: StepContext, currentTerm: Term, votedFor: ServerId): void {
  const { persistent, volatile } = context.server;
  // `writes.term` and `writes.log` are the ids of the latest writes of the term and of the log.
  const write = issueWrite(context);
  changePersistent(context, createPersistentState(currentTerm, votedFor, persistent.log), write, volatile.writes.log);
}

/** Changes the log, and issues a disk write (PS-3). */
export function changeLog(context: StepContext, log: Log): void {
  const { persistent, volatile } = context.server;
  const write = issueWrite(context);
  changePersistent(
    context,
    createPersistentState(persistent.currentTerm, persistent.votedFor, log),
    volatile.writes.term,
    write,
  );
}

/** All changes in one step share a single atomic write. */
function issueWrite(context: StepContext): WriteId {
  if (context.write === 0) context.write = context.server.volatile.writes.issued + 1;
  return context.write;
}

function changePersistent(context: StepContext, persistent: Persistent, termWrite: WriteId, logWrite: WriteId): void {
  const { commitIndex, lastApplied, leaderId, role, writes, reads } = context.server.volatile;
  const updatedWrites = createWriteProgress(context.write, writes.written, termWrite, logWrite);
  context.server = createServerState(
    context.server.id,
    persistent,
    createVolatileState(commitIndex, lastApplied, leaderId, role, updatedWrites, reads),
  );
}

/** Ends the step. The disk write is the first effect, because the step's messages may wait for it. */
export function finishStep(context: StepContext): Step {
  if (context.write !== 0) {
    const { persistent } = context.server;
    const persist: Effect = { type: 'persist', write: context.write, persistent, lastIndex: lastIndex(persistent.log) };
    context.effects = joinLists([persist], context.effects);
  }
  return context;
}

/** PS-1: sends a message that contains currentTerm once that term is on disk. */
export function sendAfterTermWrite(context: StepContext, to: ServerId, message: Message, options: Options): void {
  const awaitedWrite = options.rules.waitsForTerm(context.server.volatile.writes);
  if (awaitedWrite > 0) addReport(context, WAITS_FOR_TERM_REPORT);
  emitEffect(context, send(to, message, awaitedWrite));
}

/** RV-4: sends a granted vote once votedFor is on disk. The same write contains currentTerm. */
export function sendVote(context: StepContext, to: ServerId, message: Message, options: Options): void {
  const awaitedWrite = options.rules.waitsForTerm(context.server.volatile.writes);
  if (awaitedWrite > 0) addReport(context, WAITS_FOR_VOTE_REPORT);
  emitEffect(context, send(to, message, awaitedWrite));
}

/** PS-3: sends an acknowledgment once both the log and currentTerm are on disk. */
export function sendAcknowledgment(context: StepContext, to: ServerId, message: Message, options: Options): void {
  const { writes } = context.server.volatile;
  const termWrite = options.rules.waitsForTerm(writes);
  const logWrite = options.rules.waitsForLog(writes);
  if (termWrite > 0) addReport(context, WAITS_FOR_TERM_REPORT);
  if (logWrite > 0) addReport(context, WAITS_FOR_LOG_REPORT);
  emitEffect(context, send(to, message, Math.max(termWrite, logWrite)));
}

/** `awaitedWrite` is the write that must be durable before the message is sent, or 0 for none. */
function send(to: ServerId, message: Message, awaitedWrite: WriteId): Effect {
  return { type: 'send', to, message, after: awaitedWrite };
}
