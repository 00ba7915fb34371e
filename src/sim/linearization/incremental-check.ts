/**
 * Checks a history while it grows. Each key has an order that explains its answers so far. New answers mostly fit behind
 * it, so the checker is given only them and the end of the order. If that fails it is given more, and at last all: only a
 * failure of the whole history is a conflict.
 */
import { checkHistory } from '../../linearizability/check.ts';
import { addToGroup } from '../../linearizability/collections.ts';
import { valueAfter } from '../../linearizability/model.ts';
import type { HistoryConflict } from '../../linearizability/types.ts';
import type { SimOperation } from '../state/operation.ts';
import { countWhile } from '../util/binary-search.ts';
import type { EventId } from '../state/types.ts';
import { toCheckerCall, endedOperations, initialCheckerCalls, isWrite, operationKey } from './checker-calls.ts';
import {
  type CheckerCall,
  type KeyLinearization,
  type LinearizationRecord,
  type LinearizedCall,
  countLinearizedBefore,
} from './record.ts';
import type { World } from '../state/world.ts';

/** Operations that are checked together when many have ended since the last look. */
const BATCH_SIZE = 400;
/** So many more places of the order are opened again in each attempt. */
const REOPENED = [0, 8, 128, Infinity];

/** A world and the linearization that was found for it so far. */
interface CheckedWorld {
  readonly end: World;
  readonly linearization: LinearizationRecord;
}

/** The checker's conflict, in terms of the run's operations. */
export interface Refutation extends Pick<HistoryConflict, 'kind' | 'minimal'> {
  /** In the order of their answers. */
  readonly operations: readonly SimOperation[];
  readonly withInitial: boolean;
}

/** What is new about one key. */
interface KeyUpdate {
  readonly ended: readonly SimOperation[];
  /** Those that still wait. A write among them may have taken effect already. */
  readonly open: readonly CheckerCall[];
}

/** An order keeps its first `kept` places and goes on with `placed`. */
type Extension = { readonly kept: number; readonly placed: readonly LinearizedCall[] } | Refutation | 'undecided';

/**
 * Linearizes the new responses up to the first one that no order explains; null if there is no such response.
 * `budget` limits the checker's steps in one attempt.
 */
export function extendLinearization(checked: CheckedWorld, budget?: number): Refutation | null {
  const { linearization, end } = checked;
  while (linearization.events < end.events) {
    const unchecked = endedOperations(end, ({ returnedBy }) => returnedBy < linearization.events);
    let refuted = checkBefore(checked, unchecked, unchecked[BATCH_SIZE]?.returnedBy ?? end.events, budget);
    while (refuted !== null) {
      // Another key may have gone wrong earlier. If none has, the answers before this one get their order.
      const earlier = checkBefore(checked, unchecked, refuted.operations.at(-1)!.returnedBy, budget);
      if (earlier === null) return refuted;
      refuted = earlier;
    }
  }
  return null;
}

/** Records all answers before `event`, or none of them if they conflict. */
function checkBefore(
  checked: CheckedWorld,
  unchecked: SimOperation[],
  event: EventId,
  budget?: number,
): Refutation | null {
  const { linearization } = checked;
  const extended: [KeyLinearization, KeyUpdate, Exclude<Extension, Refutation>][] = [];
  for (const [key, news] of updatesBefore(checked, unchecked, event)) {
    const record = linearization.keys.get(key) ?? { order: [], unknown: [], undecidedFrom: Infinity };
    linearization.keys.set(key, record);
    if (record.undecidedFrom < event) continue;
    const extension = extend(record, news, budget);
    if (extension !== 'undecided' && 'operations' in extension) return extension;
    extended.push([record, news, extension]);
  }
  for (const [record, { ended }, extension] of extended) {
    record.unknown.push(...ended.filter((operation) => operation.outcome === 'unknown' && isWrite(operation)));
    if (extension === 'undecided') record.undecidedFrom = ended[0]!.returnedBy;
    else {
      record.order.length = extension.kept;
      for (const placed of extension.placed) record.order.push(placed);
    }
  }
  linearization.events = event;
  return null;
}

function updatesBefore(
  { end }: CheckedWorld,
  unchecked: readonly SimOperation[],
  event: EventId,
): [string, KeyUpdate][] {
  const count = countWhile(unchecked, ({ returnedBy }) => returnedBy < event);
  if (count === 0) return [];
  const byKey = new Map<string, SimOperation[]>();
  for (const operation of unchecked.slice(0, count)) addToGroup(byKey, operationKey(operation), operation);
  const open = [...unchecked.slice(count), ...end.clients.open]
    .filter((operation) => operation.invokedBy < event)
    .map((operation) => toCheckerCall(operation, event))
    .concat(initialCheckerCalls(end, event));
  return [...byKey].map(([key, ended]) => [key, { ended, open: open.filter(({ recorded }) => recorded.key === key) }]);
}

function extend(record: KeyLinearization, news: KeyUpdate, budget?: number): Extension {
  const { order } = record;
  // An operation may have got a place while it waited. Now its answer must fit too, so that place is opened again.
  const settled = countLinearizedBefore(order, Math.min(...news.ended.map(({ invokedBy }) => invokedBy)));
  for (let attempt = 0; ; attempt++) {
    const kept = Math.max(0, settled - REOPENED[attempt]!);
    const { point: floor, valueAfter: initial } = order[kept - 1] ?? { point: 0, valueAfter: null };
    const calls = callsAfter(record, kept, floor, news);
    const later = calls.map(({ recorded }) => (recorded.call < floor ? { ...recorded, call: floor } : recorded));
    const verdict = checkHistory(later, { initial, ...(budget !== undefined && { budget }) });
    if (verdict.kind === 'undecided') return 'undecided';
    if (verdict.kind === 'linearizable') {
      let value = initial;
      const placed = verdict.order.map((i): LinearizedCall => {
        const { id, recorded, operation } = calls[i]!;
        value = valueAfter(recorded, value);
        return { id, recorded, operation, point: verdict.points[i]!, valueAfter: value };
      });
      return { kept, placed };
    }
    if (kept === 0) return toRefutation(verdict.conflict, calls);
  }
}

/** What may stand behind the first `kept` places, which end at `floor`. Writes given up before that wait for a wider attempt. */
function callsAfter(
  { order, unknown }: KeyLinearization,
  kept: number,
  floor: number,
  { ended, open }: KeyUpdate,
): CheckerCall[] {
  const recent = unknown.slice(countWhile(unknown, ({ returnedBy }) => returnedBy < floor));
  const all = [...order.slice(kept), ...open, ...[...recent, ...ended].map((operation) => toCheckerCall(operation))];
  const calls = new Map<number, CheckerCall>(all.map((call) => [call.id, call]));
  for (const { id, outcome } of ended) if (outcome === 'gaveUp') calls.delete(id);
  // No write takes effect twice.
  const earliest = all.reduce((least, { recorded }) => Math.min(least, recorded.call), Infinity);
  for (let place = countLinearizedBefore(order, earliest); place < kept; place++) calls.delete(order[place]!.id);
  return [...calls.values()].sort((a, b) => a.id - b.id);
}

export function toRefutation(
  { kind, minimal, operations }: HistoryConflict,
  calls: readonly CheckerCall[],
): Refutation {
  const ofClients = operations.flatMap((i) => calls[i]!.operation ?? []);
  return { kind, minimal, operations: ofClients, withInitial: ofClients.length < operations.length };
}
