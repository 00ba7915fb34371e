/** Client operations, from invocation to outcome. They are the input of the linearizability check. */
import type { Command, Index, RequestId, ServerId } from '../../raft/core/types.ts';
import type { ResultRemark } from './state-machine.ts';
import type { EventId, Micros } from './types.ts';
import type { ReadModeId } from '../settings/read-modes.ts';

/**
 * `unknown` means that the operation may have been executed, or may still be. `gaveUp` means that it certainly was not:
 * every request was rejected, or the client couldn't get a session.
 */
export type OperationOutcome = 'pending' | 'done' | 'unknown' | 'gaveUp';

/**
 * The client's current step for a pending operation:
 * - `asks`: it has sent the request.
 * - `sentOn`: it has followed a redirect.
 * - `looks`: no leader was named, so it is waiting briefly before it tries another server.
 * - `tries`: it has sent the request to that other server.
 * - `repeats`: it has resent the request, because the outcome was unknown.
 * - `queued`: it is waiting for the session that another of its writes has requested.
 */
export type PendingStep = 'asks' | 'sentOn' | 'tries' | 'looks' | 'repeats' | 'queued';

export interface SimOperation {
  /** Numbered from 1 in the order of invocation. */
  readonly id: number;
  readonly client: number;
  readonly command: Command;
  /** The read mode; null for a write. */
  readonly way: ReadModeId | null;
  /** The server that the user chose; 0 if the client chooses. */
  readonly target: ServerId;
  readonly invokedAt: Micros;
  readonly invokedBy: EventId;
  /** -1 while pending. */
  readonly returnedAt: Micros;
  readonly returnedBy: EventId;
  readonly outcome: OperationOutcome;
  readonly result: string;
  readonly remark: ResultRemark;
  /**
   * Once the operation is done, the event that produced the response. `index` is the log index that the response
   * reflects.
   */
  readonly answeredBy: EventId;
  readonly index: Index;
  /** The number of requests sent so far. */
  readonly attempts: number;
  /** The server that the client contacted last. `askedAt` and `askedBy` are the time and event of that request. */
  readonly asked: ServerId;
  /** The client's current step in getting the request to a leader. */
  readonly search: PendingStep;
  /**
   * Each attempt has its own request id, so a late response to an earlier attempt is not mistaken for the current one.
   */
  readonly request: RequestId;
  readonly askedAt: Micros;
  readonly askedBy: EventId;
  /**
   * Set if a request got no response or was duplicated. The operation may then be executed even if another request is
   * rejected.
   */
  readonly doubtful: boolean;
  /** How many times the request was resent because its outcome was unknown. */
  readonly retries: number;
  /** Whether the operation needs a session, so that the current request is a registration (CL-2). */
  readonly registers: boolean;
  /** The operation's session id and sequence number (CL-3); both 0 without a session. */
  readonly clientId: Index;
  readonly sequenceNum: number;
}
