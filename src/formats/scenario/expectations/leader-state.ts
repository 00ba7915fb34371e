/** What a leader knows of each other server. */
import type { Leader } from '../../../raft/core/types.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

const HIGHEST = 1_000_000_000;

function slots<const Id extends 'nextIndex' | 'matchIndex'>(id: Id, description: string) {
  return defineExpectation({
    id,
    schema: perServerSchema(
      id,
      description,
      perServerSchema(id, 'The value for each follower.', integerSchema(id, 0, HIGHEST)),
    ),
    check: (history, wanted) =>
      checkEachServer(history, wanted, ({ server }, of, leader) => {
        const { role } = server.volatile;
        if (role.name !== 'leader') return describeMismatch(`${leader}’s role`, 'leader', role.name);
        return checkEachServer(history, of, ({ id: follower }, expected, name) =>
          describeMismatch(`${leader}’s ${id} for ${name}`, expected, (role as Leader)[id][follower]!),
        );
      }),
  });
}

export const nextIndex = slots('nextIndex', 'For each leader, the index of the next entry to send to each follower.');
export const matchIndex = slots(
  'matchIndex',
  'For each leader, the highest index known to be replicated on each follower.',
);
