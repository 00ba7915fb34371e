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
        describeMismatch(`${id} of ${name}`, expected, of(node)),
      ),
  });
}

export const currentTerm = number('currentTerm', 'The term of each server.', ({ server }) => {
  return server.persistent.currentTerm;
});
export const commitIndex = number('commitIndex', 'What each server knows to be committed.', ({ server }) => {
  return server.volatile.commitIndex;
});
export const lastApplied = number('lastApplied', 'How far each server has applied its log.', ({ server }) => {
  return server.volatile.lastApplied;
});
export const lastIncludedIndex = number(
  'lastIncludedIndex',
  'The last entry that the snapshot of each server stands for; 0 where it has none.',
  (node) => serverLog(node).base.index,
);
