/** Expectations for a leader's nextIndex and matchIndex. */
import type { Leader } from '../../../raft/core/types.ts';
import { integerSchema } from '../values/schemas.ts';
import { defineExpectation } from './define.ts';
import { perServerSchema, describeMismatch, checkEachServer } from './helpers.ts';

const MAX_INDEX = 1_000_000_000;

function perFollowerExpectation<const Id extends 'nextIndex' | 'matchIndex'>(id: Id, description: string) {
  return defineExpectation({
    id,
    schema: perServerSchema(
      id,
      description,
      perServerSchema(id, 'The value for each follower.', integerSchema(id, 0, MAX_INDEX)),
    ),
    check: (history, expectedByLeader) =>
      checkEachServer(history, expectedByLeader, ({ server }, expectedByFollower, leader) => {
        const { role } = server.volatile;
        if (role.name !== 'leader') return describeMismatch(`${leader}’s role`, 'leader', role.name);
        return checkEachServer(history, expectedByFollower, ({ id: follower }, expected, name) =>
          describeMismatch(`${leader}’s ${id} for ${name}`, expected, (role as Leader)[id][follower]!),
        );
      }),
  });
}

export const nextIndex = perFollowerExpectation(
  'nextIndex',
  'For each leader, the index of the next entry to send to each follower.',
);
export const matchIndex = perFollowerExpectation(
  'matchIndex',
  'For each leader, the highest index known to be replicated on each follower.',
);
