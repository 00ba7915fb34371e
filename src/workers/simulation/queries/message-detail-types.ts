/** The result of the `getMessageDetail` request. */
import type { MessageStatus } from '../../../history/explain/lookup/messages.ts';
import type { Term } from '../../../raft/core/types.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import type { EventId, MessageId, MessageSummary, Micros } from '../../../sim/state/types.ts';

/** One field of a message, with its name from Figure 2. The entries of AppendEntries are given as short strings. */
export type MessageField = readonly [name: string, value: string | number | boolean | readonly string[]];

/** A message, and what has become of it by the current moment. */
export interface MessageRecord extends MessageSummary {
  readonly id: MessageId;
  readonly type: Envelope['body']['type'];
  readonly term: Term;
  readonly entryCount: number;
  readonly isDuplicate: boolean;
  readonly fields: readonly MessageField[];
  readonly status: MessageStatus;
  readonly sentAt: Micros;
  /** When the message was handled, queued or lost, or when it is due to arrive. Infinity while it is held. */
  readonly endAt: Micros;
  /** The event in which the message was handled, queued or lost; -1 if there is none yet. */
  readonly endEventId: EventId;
}

/** A message together with the other half of its RPC. `message` is also either the `request` or the `reply`. */
export interface MessageDetail {
  readonly message: MessageRecord;
  /** Null if the request of a reply can't be found. */
  readonly request: MessageRecord | null;
  /** Null if no reply has been sent. */
  readonly reply: MessageRecord | null;
  /** Whether the receiver has a reply that it may send only after a disk write. */
  readonly isReplyAwaitingDisk: boolean;
}
