/** The clients' operations so far, as a history that can be checked for linearizability. */
import type { RegisterAction, HistoryOperation } from '../../linearizability/types.ts';
import { itemAt, toArray } from '../util/append-only-list.ts';
import type { EventId, Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';
import type { SimOperation } from '../state/operation.ts';

export interface ClientHistory {
  /** In order of invocation, without the operations that certainly had no effect. */
  readonly operations: readonly SimOperation[];
  /**
   * The same operations in the checker's format, with times in nanoseconds, followed by the writes in the starting
   * logs.
   */
  readonly recorded: readonly HistoryOperation[];
}

export const NANOS_PER_MICRO = 1000;

export function clientHistory(world: Pick<World, 'clients' | 'run' | 'ghost'>): ClientHistory {
  const { clients } = world;
  const all = [...toArray(clients.closed), ...clients.open];
  const operations = all.filter(({ outcome }) => outcome !== 'gaveUp').sort((a, b) => a.id - b.id);
  const initial = initialWrites(world);
  const times = timesOf(operations, initial);
  const recorded = operations.map((operation): HistoryOperation => {
    const { client, command, outcome, invokedBy, returnedBy } = operation;
    const called = { client, ...toHistoryAction(operation), key: String(command['key']), call: times.get(invokedBy)! };
    return outcome === 'done' ? { ...called, return: times.get(returnedBy)! } : called;
  });
  for (const write of initial) recorded.push({ ...write, return: times.get(write.return!)! });
  return { operations, recorded };
}

/**
 * Maps events to nanoseconds. Simultaneous events are 1 ns apart, so a read issued at the instant of a response comes
 * after it.
 */
function timesOf(
  operations: readonly SimOperation[],
  initial: readonly HistoryOperation[],
): ReadonlyMap<EventId, number> {
  const ends: [EventId, Micros][] = operations.map(({ invokedBy, invokedAt }) => [invokedBy, invokedAt]);
  for (const { outcome, returnedBy, returnedAt } of operations)
    if (outcome === 'done') ends.push([returnedBy, returnedAt]);
  // Only the order of these events is known, which is all that the checker needs.
  for (const write of initial) ends.push([write.return!, 0]);
  const times = new Map<EventId, number>();
  let time = -1;
  for (const [event, micros] of ends.sort(([a], [b]) => a - b)) {
    time = Math.max(time + 1, micros * NANOS_PER_MICRO);
    times.set(event, time);
  }
  return times;
}

export function toHistoryAction({ command, outcome, result, remark }: SimOperation): RegisterAction {
  const op = command['op'] as 'set' | 'get' | 'delete' | 'increment';
  if (op === 'set') return { op: 'put', value: String(command['value']) };
  if (outcome !== 'done') return { op };
  return op === 'get' && remark === 'noValue' ? { op, result: null } : { op, result };
}

/**
 * Returns the entries of the starting logs that were applied before the event `before`, as writes that return when they
 * are first applied. Unapplied entries are omitted: no client can have seen them, so they could only hide a wrong
 * response. The times are event ids.
 */
export function initialWrites(
  { run, ghost }: Pick<World, 'run' | 'ghost'>,
  before: EventId = Infinity,
): HistoryOperation[] {
  const writes: HistoryOperation[] = [];
  for (let index = 1; ; index++) {
    const first = ghost === null ? undefined : itemAt(ghost.applied, index - 1);
    if (first === undefined || first.event >= before) return writes;
    if (!run.initial?.some(({ log }) => log[index - 1] === first.entry.term)) return writes;
    writes.push({ client: 0, op: 'put', key: 'x', value: String(index), call: 0, return: first.event });
  }
}
