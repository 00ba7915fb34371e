/** Evaluates the conditions about safety violations. */
import { extendLinearization } from '../../linearization/incremental-check.ts';
import { createLinearizationRecord, type LinearizationRecord } from '../../linearization/record.ts';
import { type EventId, EventMark } from '../../state/types.ts';
import type { World } from '../../state/world.ts';
import type { ConditionPredicates } from './types.ts';

/**
 * Caches the check for each world, so each response is checked once. `wrong` is the first response that is not
 * linearizable.
 */
const checked = new WeakMap<World, { readonly linearization: LinearizationRecord; wrong?: EventId | undefined }>();

export const SAFETY_PREDICATES = {
  violation: ({ violations: { items, length } }, { marks, id }, { property }) => {
    if ((marks & EventMark.violation) === 0) return false;
    for (let i = length - 1; i >= 0 && items[i]!.event === id; i--) {
      if (property === 'any' || items[i]!.check === property) return true;
    }
    return false;
  },
  /** The response to a `set` can't break linearizability, because the write may have taken effect just before it. */
  notLinearizable: (world, { id, operation }) => {
    if (operation?.returnedBy !== id || operation.outcome !== 'done' || operation.command['op'] === 'set') return false;
    const cached = checked.get(world) ?? { linearization: createLinearizationRecord() };
    checked.set(world, cached);
    cached.wrong ??= extendLinearization({ linearization: cached.linearization, end: world })?.operations.at(
      -1,
    )!.returnedBy;
    return cached.wrong === id;
  },
} satisfies Partial<ConditionPredicates>;
