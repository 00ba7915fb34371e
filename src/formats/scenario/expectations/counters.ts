/** Expectations for the numeric state of each server (Figures 2 and 13 of the paper). */
import type { SimNode } from '../../../sim/index.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, serverLog, checkEachServer } from './helpers.ts';

const MAX_VALUE = 1_000_000_000;

function counterExpectation<const Id extends string>(id: Id, description: string, getValue: (node: SimNode) => number) {
  return defineExpectation({
    id,
    schema: perServerSchema(id, description, integerSchema(id, 0, MAX_VALUE)),
    check: (history, expectedByServer) =>
      checkEachServer(history, expectedByServer, (node, expected, name) =>
        describeMismatch(`${name}’s ${id}`, expected, getValue(node)),
      ),
  });
}

export const currentTerm = counterExpectation('currentTerm', 'The currentTerm of each server.', ({ server }) => {
  return server.persistent.currentTerm;
});
export const commitIndex = counterExpectation(
  'commitIndex',
  'The highest index that each server knows to be committed.',
  ({ server }) => {
    return server.volatile.commitIndex;
  },
);
export const lastApplied = counterExpectation(
  'lastApplied',
  'The highest index that each server has applied to its state machine.',
  ({ server }) => {
    return server.volatile.lastApplied;
  },
);
export const lastIncludedIndex = counterExpectation(
  'lastIncludedIndex',
  'The index of the last entry in each server’s snapshot, or 0 if the server has no snapshot.',
  // A log's `base` is the snapshot that precedes its first entry.
  (node) => serverLog(node).base.index,
);
