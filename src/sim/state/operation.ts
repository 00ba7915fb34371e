/** What clients asked for and what became of it: invocations and returns, the material of linearizability checks. */
import type { Command, Index, RequestId, ServerId } from '../../raft/core/types.ts';
import type { ResultRemark } from './state-machine.ts';
import type { EventId, Micros } from './types.ts';
import type { ReadModeId } from '../settings/read-modes.ts';

/**
 * unknown: it may have been executed, or may yet be. gaveUp: certainly not executed: every server asked had refused, or
 * the client got no session.
 */
export type OperationOutcome = 'pending' | 'done' | 'unknown' | 'gaveUp';

/**
 * What a client does about a pending operation. sentOn: it asks the server that another one named; tries: another one,
 * since nobody named a leader; looks: it waits for a moment before it tries the next; repeats: it sends
 * the same again, since it does not know what became of it; queued: it has not sent it, and waits for the session that
 * another of its writes has asked for.
 */
export type PendingStep = 'asks' | 'sentOn' | 'tries' | 'looks' | 'repeats' | 'queued';

export interface SimOperation {
  /** Numbered from 1 in the order of invocation. */
  readonly id: number;
  readonly client: number;
  readonly command: Command;
  /** How a read is served; null for a write. */
  readonly way: ReadModeId | null;
  /** The server the user chose; 0 for whoever the client thinks leads. */
  readonly target: ServerId;
  readonly invokedAt: Micros;
  readonly invokedBy: EventId;
  /** -1 while pending. */
  readonly returnedAt: Micros;
  readonly returnedBy: EventId;
  readonly outcome: OperationOutcome;
  readonly result: string;
  readonly remark: ResultRemark;
  /** When done: the event at a server that gave the answer, and the index of the log that the answer rests on. */
  readonly answeredBy: EventId;
  readonly index: Index;
  /** Servers asked so far, repetitions counted. */
  readonly attempts: number;
  /** The server asked last. */
  readonly asked: ServerId;
  readonly search: PendingStep;
  /** Each attempt is a request of its own, so a late answer to an earlier one cannot be mistaken for this one's. */
  readonly request: RequestId;
  readonly askedAt: Micros;
  readonly askedBy: EventId;
  /** A request of it went unanswered or was duplicated: that one may be executed although another was refused. */
  readonly doubtful: boolean;
  /** How often it was sent again because its outcome was unknown. */
  readonly retries: number;
  /** CL-2: it needs a session, and what is asked for now is that. */
  readonly registers: boolean;
  /** CL-3: its session, and its number there; 0 without one. */
  readonly clientId: Index;
  readonly sequenceNum: number;
}
