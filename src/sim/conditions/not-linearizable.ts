import { extendLinearization } from '../linearization/incremental-check.ts';
import { type LinearizationRecord, createLinearizationRecord } from '../linearization/record.ts';
import type { EventId } from '../state/types.ts';
import type { World } from '../state/world.ts';
import { defineCondition } from './define.ts';

/** A world only goes forward, so each of its answers is checked once. `wrong`: the first that no order explains. */
const checked = new WeakMap<World, { readonly linearization: LinearizationRecord; wrong?: EventId | undefined }>();

export const notLinearizable = defineCondition({
  id: 'notLinearizable',
  params: [],
  words: {
    label: 'an answer is not linearizable',
    sentence: () => 'a client gets the first answer that is not linearizable',
  },
  /** "Done" for a plain write contradicts nothing: it may have taken effect just now. */
  holds: (world, { id, operation }) => {
    if (operation?.returnedBy !== id || operation.outcome !== 'done' || operation.command['op'] === 'set') return false;
    const known = checked.get(world) ?? { linearization: createLinearizationRecord() };
    checked.set(world, known);
    known.wrong ??= extendLinearization({ linearization: known.linearization, end: world })?.operations.at(
      -1,
    )!.returnedBy;
    return known.wrong === id;
  },
});
