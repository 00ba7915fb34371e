/**
 * Orders disk writes before the messages that depend on them (Figure 2: "updated on stable storage before responding to
 * RPCs"). A server never blocks on its disk: it updates its state in memory, and its messages wait for the write.
 * Writes are numbered and complete in order, so a single number records the disk's progress.
 */
import { actedReport } from './reports.ts';
import { lastIndex, type Log } from './log.ts';
import { persistentOf, serverOf, volatileOf, writesOf } from './state.ts';
import { emit, report, type Turn } from './turn.ts';
import type { Message } from './messages.ts';
import type { Effect, Options, Persistent, ServerId, Step, Term, WriteId } from './types.ts';

const WAITS_FOR_TERM_REPORT = actedReport('PS-1');
const WAITS_FOR_VOTE_REPORT = actedReport('RV-4');
const WAITS_FOR_LOG_REPORT = actedReport('PS-3');

/** Changes currentTerm or votedFor, and issues a disk write (PS-1, PS-2). */
export function changeTerm(turn: Turn, currentTerm: Term, votedFor: ServerId): void {
  const { persistent, volatile } = turn.server;
  const write = issueWrite(turn);
  changePersistent(turn, persistentOf(currentTerm, votedFor, persistent.log), write, volatile.writes.log);
}

/** Changes the log, and issues a disk write (PS-3). */
export function changeLog(turn: Turn, log: Log): void {
  const { persistent, volatile } = turn.server;
  const write = issueWrite(turn);
  changePersistent(turn, persistentOf(persistent.currentTerm, persistent.votedFor, log), volatile.writes.term, write);
}

/** All changes in one step share a single atomic write. */
function issueWrite(turn: Turn): WriteId {
  if (turn.write === 0) turn.write = turn.server.volatile.writes.issued + 1;
  return turn.write;
}

function changePersistent(turn: Turn, persistent: Persistent, termWrite: WriteId, logWrite: WriteId): void {
  const { commitIndex, lastApplied, leaderId, role, writes, reads } = turn.server.volatile;
  const updatedWrites = writesOf(turn.write, writes.written, termWrite, logWrite);
  turn.server = serverOf(
    turn.server.id,
    persistent,
    volatileOf(commitIndex, lastApplied, leaderId, role, updatedWrites, reads),
  );
}

/** Ends the step. The disk write is the first effect, because the step's messages may wait for it. */
export function finishTurn(turn: Turn): Step {
  if (turn.write !== 0) {
    const { persistent } = turn.server;
    const persist: Effect = { type: 'persist', write: turn.write, persistent, lastIndex: lastIndex(persistent.log) };
    turn.effects = [persist, ...turn.effects];
  }
  return turn;
}

/** PS-1: sends a message that contains currentTerm once that term is on disk. */
export function sendAfterTermWrite(turn: Turn, to: ServerId, message: Message, options: Options): void {
  const awaitedWrite = options.rules.waitsForTerm(turn.server.volatile.writes);
  if (awaitedWrite > 0) report(turn, WAITS_FOR_TERM_REPORT);
  emit(turn, send(to, message, awaitedWrite));
}

/** RV-4: sends a granted vote once votedFor is on disk. The same write contains currentTerm. */
export function sendVote(turn: Turn, to: ServerId, message: Message, options: Options): void {
  const awaitedWrite = options.rules.waitsForTerm(turn.server.volatile.writes);
  if (awaitedWrite > 0) report(turn, WAITS_FOR_VOTE_REPORT);
  emit(turn, send(to, message, awaitedWrite));
}

/** PS-3: sends an acknowledgment once both the log and currentTerm are on disk. */
export function sendAcknowledgment(turn: Turn, to: ServerId, message: Message, options: Options): void {
  const { writes } = turn.server.volatile;
  const termWrite = options.rules.waitsForTerm(writes);
  const logWrite = options.rules.waitsForLog(writes);
  if (termWrite > 0) report(turn, WAITS_FOR_TERM_REPORT);
  if (logWrite > 0) report(turn, WAITS_FOR_LOG_REPORT);
  emit(turn, send(to, message, Math.max(termWrite, logWrite)));
}

/** `awaitedWrite` is the write that must be durable before the message is sent, or 0 for none. */
function send(to: ServerId, message: Message, awaitedWrite: WriteId): Effect {
  return { type: 'send', to, message, after: awaitedWrite };
}
