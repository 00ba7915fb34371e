/** What the clients have seen so far, as a history that can be checked for linearizability. */
import type { Action, Operation as Recorded } from '../../linearizability/types.ts';
import { toArray } from '../tail.ts';
import type { EventId, Micros, Run } from '../types.ts';
import type { World } from '../world.ts';
import type { Operation } from './operation.ts';

export interface ClientHistory {
  /** In the order of invocation, without those that certainly did nothing. */
  readonly operations: readonly Operation[];
  /** The same at the same positions, in nanoseconds. Behind them stand the writes of logs that the run began with. */
  readonly recorded: readonly Recorded[];
}

export const NANOS_PER_MICRO = 1000;

export function clientHistory({ clients, run }: Pick<World, 'clients' | 'run'>): ClientHistory {
  const all = [...toArray(clients.closed), ...clients.open];
  const operations = all.filter(({ outcome }) => outcome !== 'gaveUp').sort((a, b) => a.id - b.id);
  const times = timesOf(operations);
  const recorded = operations.map((operation): Recorded => {
    const { client, command, outcome, invokedBy, returnedBy } = operation;
    const called = { client, ...actionOf(operation), key: String(command['key']), call: times.get(invokedBy)! };
    return outcome === 'done' ? { ...called, return: times.get(returnedBy)! } : called;
  });
  return { operations, recorded: [...recorded, ...initialWrites(run)] };
}

/** Events of one instant lie a nanosecond apart: whoever pauses at an answer and then reads, reads after that answer. */
function timesOf(operations: readonly Operation[]): ReadonlyMap<EventId, number> {
  const ends: [EventId, Micros][] = operations.map(({ invokedBy, invokedAt }) => [invokedBy, invokedAt]);
  for (const { outcome, returnedBy, returnedAt } of operations)
    if (outcome === 'done') ends.push([returnedBy, returnedAt]);
  const times = new Map<EventId, number>();
  let time = -1;
  for (const [event, at] of ends.sort(([a], [b]) => a - b)) {
    time = Math.max(time + 1, at * NANOS_PER_MICRO);
    times.set(event, time);
  }
  return times;
}

export function actionOf({ command, outcome, result, remark }: Operation): Action {
  const op = command['op'] as 'set' | 'get' | 'delete' | 'increment';
  if (op === 'set') return { op: 'put', value: String(command['value']) };
  if (outcome !== 'done') return { op };
  return op === 'get' && remark === 'noValue' ? { op, result: null } : { op, result };
}

/** Somebody wrote them before the run began, and nobody knows yet which will be committed. */
export function initialWrites({ initial = [] }: Run): Recorded[] {
  const length = Math.max(0, ...initial.map(({ log }) => log.length));
  return Array.from({ length }, (_, i) => ({ client: 0, op: 'put', key: 'x', value: String(i + 1), call: 0 }));
}
