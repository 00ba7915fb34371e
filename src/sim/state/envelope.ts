/** A message on its way: Raft's message with both ends and the fate that was drawn when it was sent. */
import type { Message } from '../../raft/core/messages.ts';
import type { Command, Index, ReadMode, RequestId, ServerId, Answer } from '../../raft/core/types.ts';
import type { ResultRemark } from './state-machine.ts';
import type { EventId, MessageId, Micros } from './types.ts';

export interface Envelope {
  readonly id: MessageId;
  readonly from: ServerId;
  readonly to: ServerId;
  readonly sentAt: Micros;
  /** When it arrives if nothing interferes; Infinity while held. */
  readonly deliverAt: Micros;
  /** The event that sent it. */
  readonly sentBy: EventId;
  readonly fate: MessageFate;
  /** 0, or the id of the message that this one duplicates. */
  readonly duplicateOf: MessageId;
  readonly body: Message | ClientRequest | ClientResponse;
}
/** lose: it dies on the way, half-way to the eye; held: waits for the user's release. */
export type MessageFate = 'arrive' | 'lose' | 'held';

export interface ClientRequest {
  readonly type: 'ClientRequest';
  readonly client: number;
  readonly request: RequestId;
  readonly command: Command;
  /** Of a read that is to get by without an entry. */
  readonly way?: ReadMode;
  /** RI-6: the highest index that the client has seen; only with monotonic reads. */
  readonly seen?: Index;
}
export interface ClientResponse {
  readonly type: 'ClientAnswer';
  readonly client: number;
  readonly request: RequestId;
  readonly answer: Answer;
  /** What the state machine returned, '' when nothing. */
  readonly result: string;
  /** Absent where the result says all. */
  readonly remark?: ResultRemark;
}

/** The number of the client at one end of a message; 0 between servers. */
export const clientOfEnvelope = ({ body }: Pick<Envelope, 'body'>): number => ('client' in body ? body.client : 0);

/** A request with the answer that a server has given to it. */
export interface ServedRequest {
  readonly asked: ClientRequest;
  readonly told: ClientResponse;
}
