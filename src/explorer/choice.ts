/** What the world can choose: one step of a run, as plain data. What is sent and never arrives needs no choice. */
import type { Message, ServerId } from '../raft/index.ts';

export interface Flight {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}

export type Choice = Act | Transfer | Change | Request | Send | Arrive | Lose;

/**
 * At one server. `timeout`: its election timer ends, at which a leader checks its quorum. `silence`: it has not heard its
 * leader for a while. `restart`: it crashes, unless it is down, and starts again. `crash`: it stays down.
 */
export interface Act {
  readonly do: 'timeout' | 'silence' | 'restart' | 'crash' | 'write' | 'read' | 'compact';
  readonly server: ServerId;
}
export interface Transfer {
  readonly do: 'transfer';
  readonly server: ServerId;
  readonly to: ServerId;
}
export interface Change {
  readonly do: 'changeMembers';
  readonly server: ServerId;
  readonly voters: readonly ServerId[];
}

/** What becomes of the answer to a request. `late`: it is in flight while other things happen. */
export type AnswerFate = 'arrives' | 'lost' | 'late';

/** What one server has to ask of another now arrives: a request for a vote, entries, a part of a snapshot. */
export interface Request {
  readonly do: 'request';
  readonly flight: Flight;
  readonly answer: AnswerFate;
}
/** The same request leaves, and is in flight while other things happen. */
export interface Send {
  readonly do: 'send';
  readonly flight: Flight;
}
/** A message in flight arrives. `duplicate`: a copy of it does, and it stays in flight. */
export interface Arrive {
  readonly do: 'arrive' | 'duplicate';
  readonly flight: Flight;
  readonly answer: AnswerFate;
}
/** A message in flight is lost, which makes room for another. */
export interface Lose {
  readonly do: 'lose';
  readonly flight: Flight;
}
