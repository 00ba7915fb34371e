/** What a line remembers of the check of its clients' answers, so that each answer is checked about once. */
import type { Operation as Recorded, Value } from '../../linearizability/types.ts';
import type { Operation } from '../clients/operation.ts';
import { countWhile } from '../history/sorted.ts';
import type { EventId } from '../types.ts';
import type { AnswerConflict } from './types.ts';

export interface AnswerRecord {
  /** The answers in so many events have been checked. */
  events: number;
  readonly keys: Map<string, KeyRecord>;
  /** The first one. Nothing after it is checked: no later answer can mend a history. */
  conflict: AnswerConflict | null;
}

export interface KeyRecord {
  /** Explains all answers about this key. */
  readonly order: Placed[];
  /** Writes whose clients have stopped waiting, by when they did. */
  readonly unknown: Operation[];
  /** From this event on the checker could not tell; Infinity if it always could. */
  undecidedFrom: EventId;
}

/** An operation for the checker. Its clock counts events, since many of them may share an instant. */
export interface Call {
  readonly id: number;
  readonly recorded: Recorded;
  /** Null for a write in the logs that the run began with. */
  readonly operation: Operation | null;
}

export interface Placed extends Call {
  readonly point: number;
  readonly valueAfter: Value;
}

export const createAnswerRecord = (): AnswerRecord => ({ events: 0, keys: new Map(), conflict: null });

/** The start of an order explains the start of its history. */
export const placedBefore = (order: readonly Placed[], event: EventId): number =>
  countWhile(order, ({ point }) => point < event);

/** What was recorded before the event `id`. */
export function forkAnswers({ events, keys, conflict }: AnswerRecord, id: EventId): AnswerRecord {
  const before = ({ order, unknown, undecidedFrom }: KeyRecord): KeyRecord => ({
    order: order.slice(0, placedBefore(order, id)),
    unknown: unknown.filter(({ returnedBy }) => returnedBy < id),
    undecidedFrom: undecidedFrom < id ? undecidedFrom : Infinity,
  });
  return {
    events: Math.min(events, id),
    keys: new Map([...keys].map(([key, record]) => [key, before(record)])),
    conflict: conflict !== null && conflict.event < id ? conflict : null,
  };
}
