/** @module-tag slow */
/**
 * Changes of the members in any order of events, each event a whole one: an election among some servers, a follower brought
 * up to date. What is on its way is lost in between. That leads sooner to rare states than messages one by one do.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cases } from '../dev/testing/cases.ts';
import { rulesWith, type MutantId } from './mutants/index.ts';
import { Cluster } from './testing/cluster.ts';
import { tryElect } from './testing/safety-counterexamples.ts';
import type { RandomStep } from './testing/random-run.ts';

const SERVERS = 5;
const steps = fc.array(fc.record({ what: fc.nat(10), who: fc.nat(9999) }), { maxLength: 40, size: 'max' });
const servers = fc.constantFrom(2, 3, 4, 5);

interface Way {
  readonly noop: boolean;
  readonly membersAtApply?: boolean;
  readonly off?: readonly MutantId[];
}

/** New voters are not waited for: whether they have caught up matters to progress, not to safety. */
function isSafe(
  choices: readonly RandomStep[],
  voters: number,
  { noop, membersAtApply = false, off = [] }: Way,
): boolean {
  const rules = { ...rulesWith(off), mustCatchUp: () => false };
  const options = { noop, membersAtApply, rules };
  const cluster = new Cluster({ servers: voters, newcomers: SERVERS - voters, options });
  for (const choice of choices) {
    happen(cluster, choice);
    cluster.take(() => true);
  }
  return cluster.oracle.broken.size === 0;
}

function happen(cluster: Cluster, { what, who }: RandomStep): void {
  const server = 1 + (who % SERVERS);
  const rest = Math.trunc(who / SERVERS);
  // A digit to base 2 for each.
  const some = cluster.ids.filter((_, i) => Math.trunc(rest / 2 ** i) % 2 === 1);
  const leaders = cluster.ids.filter((id) => cluster.isLeader(id));
  const leader = leaders[who % leaders.length];
  if (what < 3) {
    if (cluster.isLeader(server)) {
      cluster.crash(server);
      cluster.restart(server);
    }
    tryElect(cluster, server, ...some);
  } else if (what === 10) cluster.compact(server);
  else if (leader === undefined) return;
  else if (what < 7) cluster.replicate(leader, 1 + (rest % SERVERS));
  else if (what < 8) cluster.client(leader);
  else cluster.changeMembers(leader, some);
}

test.each([
  ['from its entry on', false],
  ['once it is applied', true],
])('the five safety properties hold where a change counts %s', (_, membersAtApply) => {
  fc.assert(
    fc.property(steps, servers, fc.boolean(), (choices, voters, noop) =>
      isSafe(choices, voters, { noop, membersAtApply }),
    ),
    { numRuns: cases(2000) },
  );
});

test.each([
  'switchesDirectly',
  'countsUnion',
  'newMembersDecide',
  'changesAgainAtOnce',
  'countsRemovedLeader',
] as const)('and such runs find a rule that is broken: %s', (off) => {
  const sound = fc.property(steps, servers, fc.boolean(), (choices, voters, noop) =>
    isSafe(choices, voters, { noop, off: [off] }),
  );
  expect(fc.check(sound, { numRuns: 5000, endOnFailure: true, seed: 1 }).failed).toBe(true);
});
