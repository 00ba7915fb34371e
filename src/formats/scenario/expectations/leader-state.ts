/** What a leader knows of each other server. */
import type { Leader } from '../../../raft/core/types.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

const HIGHEST = 1_000_000_000;

function slots<const Id extends 'nextIndex' | 'matchIndex'>(id: Id, description: string) {
  return defineExpectation({
    id,
    schema: perServerSchema(id, description, perServerSchema(id, 'By server.', integerSchema(id, 0, HIGHEST))),
    check: (history, wanted) =>
      checkEachServer(history, wanted, ({ server }, of, leader) => {
        const { role } = server.volatile;
        if (role.name !== 'leader') return `${leader} should lead, and it is a ${role.name}.`;
        return checkEachServer(history, of, ({ id: follower }, expected, name) =>
          describeMismatch(`${id} of ${leader} for ${name}`, expected, (role as Leader)[id][follower]!),
        );
      }),
  });
}

export const nextIndex = slots('nextIndex', 'By leader: the index it sends each server next.');
export const matchIndex = slots('matchIndex', 'By leader: the index up to which each server has its log.');
