/** Numbers of Figures 2 and 13 that every server has. */
import type { SimNode } from '../../../sim/index.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, serverLog, checkEachServer } from './helpers.ts';

const HIGHEST = 1_000_000_000;

function number<const Id extends string>(id: Id, description: string, of: (node: SimNode) => number) {
  return defineExpectation({
    id,
    schema: perServerSchema(id, description, integerSchema(id, 0, HIGHEST)),
    check: (history, wanted) =>
      checkEachServer(history, wanted, (node, expected, name) =>
        describeMismatch(`${name}’s ${id}`, expected, of(node)),
      ),
  });
}

export const currentTerm = number('currentTerm', 'The currentTerm of each server.', ({ server }) => {
  return server.persistent.currentTerm;
});
export const commitIndex = number(
  'commitIndex',
  'The highest index that each server knows to be committed.',
  ({ server }) => {
    return server.volatile.commitIndex;
  },
);
export const lastApplied = number(
  'lastApplied',
  'The highest index that each server has applied to its state machine.',
  ({ server }) => {
    return server.volatile.lastApplied;
  },
);
export const lastIncludedIndex = number(
  'lastIncludedIndex',
  'The index of the last entry in each server’s snapshot, or 0 if the server has no snapshot.',
  (node) => serverLog(node).base.index,
);
