/** The state of the incremental linearizability check, kept so that each response is checked about once. */
import type { HistoryOperation, RegisterValue } from '../../linearizability/types.ts';
import type { SimOperation } from '../state/operation.ts';
import { countWhile } from '../util/binary-search.ts';
import type { EventId } from '../state/types.ts';

export interface LinearizationRecord {
  /** The answers in so many events have been checked. */
  events: number;
  readonly keys: Map<string, KeyLinearization>;
}

export interface KeyLinearization {
  /** Explains all answers about this key. */
  readonly order: LinearizedCall[];
  /** Writes whose clients have stopped waiting, by when they did. */
  readonly unknown: SimOperation[];
  /** From this event on the checker could not tell; Infinity if it always could. */
  undecidedFrom: EventId;
}

/** An operation for the checker. Its clock counts events, since many of them may share an instant. */
export interface CheckerCall {
  readonly id: number;
  readonly recorded: HistoryOperation;
  /** Null for a write in the logs that the run began with. */
  readonly operation: SimOperation | null;
}

export interface LinearizedCall extends CheckerCall {
  readonly point: number;
  readonly valueAfter: RegisterValue;
}

export const createLinearizationRecord = (): LinearizationRecord => ({ events: 0, keys: new Map() });

/** The start of an order explains the start of its history. */
export const countLinearizedBefore = (order: readonly LinearizedCall[], event: EventId): number =>
  countWhile(order, ({ point }) => point < event);

/** What was recorded before the event `id`. */
export function forkLinearizationRecord({ events, keys }: LinearizationRecord, id: EventId): LinearizationRecord {
  const before = ({ order, unknown, undecidedFrom }: KeyLinearization): KeyLinearization => ({
    order: order.slice(0, countLinearizedBefore(order, id)),
    unknown: unknown.filter(({ returnedBy }) => returnedBy < id),
    undecidedFrom: undecidedFrom < id ? undecidedFrom : Infinity,
  });
  return {
    events: Math.min(events, id),
    keys: new Map([...keys].map(([key, record]) => [key, before(record)])),
  };
}
