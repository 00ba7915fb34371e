/** What the world can choose: one step of a run, as plain data. What is sent and never arrives needs no choice. */
import type { Message, ServerId } from '../../raft/index.ts';

export interface ModelMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}

export type ModelChoice =
  | ServerChoice
  | TransferChoice
  | MembershipChoice
  | RequestChoice
  | SendChoice
  | DeliverChoice
  | DropChoice;

/**
 * At one server. `timeout`: its election timer ends, at which a leader checks its quorum. `silence`: it has not heard its
 * leader for a while. `restart`: it crashes, unless it is down, and starts again. `crash`: it stays down.
 */
export interface ServerChoice {
  readonly do: 'timeout' | 'silence' | 'restart' | 'crash' | 'write' | 'read' | 'compact';
  readonly server: ServerId;
}
export interface TransferChoice {
  readonly do: 'transfer';
  readonly server: ServerId;
  readonly to: ServerId;
}
export interface MembershipChoice {
  readonly do: 'changeMembers';
  readonly server: ServerId;
  readonly voters: readonly ServerId[];
}

/** What becomes of the answer to a request. `late`: it is in flight while other things happen. */
export type ResponseFate = 'arrives' | 'lost' | 'late';

/** What one server has to ask of another now arrives: a request for a vote, entries, a part of a snapshot. */
export interface RequestChoice {
  readonly do: 'request';
  readonly flight: ModelMessage;
  readonly answer: ResponseFate;
}
/** The same request leaves, and is in flight while other things happen. */
export interface SendChoice {
  readonly do: 'send';
  readonly flight: ModelMessage;
}
/** A message in flight arrives. `duplicate`: a copy of it does, and it stays in flight. */
export interface DeliverChoice {
  readonly do: 'arrive' | 'duplicate';
  readonly flight: ModelMessage;
  readonly answer: ResponseFate;
}
/** A message in flight is lost, which makes room for another. */
export interface DropChoice {
  readonly do: 'lose';
  readonly flight: ModelMessage;
}
