/** What the clients have seen so far, as a history that can be checked for linearizability. */
import type { RegisterAction, HistoryOperation } from '../../linearizability/types.ts';
import { itemAt, toArray } from '../util/append-only-list.ts';
import type { EventId, Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';
import type { SimOperation } from '../state/operation.ts';

export interface ClientHistory {
  /** In the order of invocation, without those that certainly did nothing. */
  readonly operations: readonly SimOperation[];
  /** The same at the same positions, in nanoseconds. Behind them stand the writes of logs that the run began with. */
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

/** Events of one instant lie a nanosecond apart: whoever pauses at an answer and then reads, reads after that answer. */
function timesOf(
  operations: readonly SimOperation[],
  initial: readonly HistoryOperation[],
): ReadonlyMap<EventId, number> {
  const ends: [EventId, Micros][] = operations.map(({ invokedBy, invokedAt }) => [invokedBy, invokedAt]);
  for (const { outcome, returnedBy, returnedAt } of operations)
    if (outcome === 'done') ends.push([returnedBy, returnedAt]);
  // Only the place of these among the others is known, and only that matters.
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
 * The entries of the logs that the run began with, as far as they were applied before the event `before`. Their clients
 * count as answered by that application. The others have shown nowhere, and could only excuse a wrong answer. The clock
 * counts events.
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
