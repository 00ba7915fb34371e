import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nextConfiguration } from './core/configuration.ts';
import { committedIndex, voteResult } from './decisions.ts';
import { rulesWith } from './mutants/index.ts';
import { rules } from './core/rules.ts';
import type { Configuration, ServerId } from './core/types.ts';

const IDS = [1, 2, 3, 4, 5, 6];
const some = fc.subarray(IDS, { minLength: 1 });
const members = fc.record({ voters: some, outgoing: fc.subarray(IDS) });

/** As one would count by hand: both groups, each by itself. */
const agree = ({ voters, outgoing }: Omit<Configuration, 'learners'>, those: readonly ServerId[]) =>
  [voters, outgoing].every((group) => {
    return group.length === 0 || 2 * group.filter((server) => those.includes(server)).length > group.length;
  });

test('CM-1, JC-1: an index is committed when those that hold it are a majority of old and new members', () => {
  fc.assert(
    fc.property(members, fc.array(fc.nat(5), { minLength: 6, maxLength: 6 }), (configuration, copies) => {
      const matchIndex = Object.fromEntries(IDS.map((id, i) => [id, copies[i]!]));
      const holders = (index: number) => IDS.filter((id) => matchIndex[id]! >= index);
      const highest = [5, 4, 3, 2, 1].find((index) => agree(configuration, holders(index))) ?? 0;
      expect(committedIndex(configuration, matchIndex)).toBe(highest);
    }),
  );
});

test('EL-3, JC-1: an election is won by a majority of both, and lost when that cannot come any more', () => {
  fc.assert(
    fc.property(members, fc.array(fc.constantFrom(true, false, undefined), { minLength: 6 }), (configuration, said) => {
      const votes = Object.fromEntries(IDS.flatMap((id, i) => (said[i] === undefined ? [] : [[id, said[i]]])));
      const yes = IDS.filter((id) => votes[id] === true);
      const yesOrOpen = IDS.filter((id) => votes[id] !== false);
      const result = agree(configuration, yes) ? 'won' : agree(configuration, yesOrOpen) ? 'pending' : 'lost';
      expect(voteResult(configuration, votes)).toBe(result);
    }),
  );
});

/** Whether some majority of `a` and some majority of `b` have no server in common: the others are then a majority of `b`. */
function canMiss(a: Configuration, b: Configuration): boolean {
  for (let set = 0; set < 2 ** IDS.length; set++) {
    const isIn = (id: ServerId) => Math.trunc(set / 2 ** (id - 1)) % 2 === 1;
    const [those, others] = [IDS.filter(isIn), IDS.filter((id) => !isIn(id))];
    if (agree(a, those) && agree(b, others)) return true;
  }
  return false;
}

/** All configurations that follow one another on the way. */
function way(from: ServerId[], to: ServerId[], table = rules): Configuration[] {
  const wanted: Configuration = { voters: to, outgoing: [], learners: [] };
  const steps: Configuration[] = [{ voters: from, outgoing: [], learners: [] }];
  do steps.push(nextConfiguration(steps.at(-1)!, wanted, table));
  while (steps.at(-1)!.outgoing.length > 0);
  return steps;
}

test('MC-1, JC-1, JC-2: any two majorities of neighbouring configurations meet', () => {
  fc.assert(
    fc.property(some, some, (from, to) => {
      const steps = way(from, to);
      expect(steps.at(-1)!.voters).toEqual(to);
      for (let i = 1; i < steps.length; i++) expect(canMiss(steps[i - 1]!, steps[i]!)).toBe(false);
    }),
  );
});

test('and without MC-1 they do not: Figure 10', () => {
  const [before, after] = way([1, 2, 3], [1, 2, 3, 4, 5], rulesWith(['switchesDirectly']));
  expect(canMiss(before!, after!)).toBe(true);
});

/** What a leader may make of some members in one step. */
const changesOf = (ids: ServerId[]): ServerId[][] =>
  IDS.map((id) => (ids.includes(id) ? ids.filter((one) => one !== id) : [...ids, id])).filter(
    ({ length }) => length > 0,
  );

/** Whether two leaders that change the same members, each in its own way, may get majorities that do not meet. */
const siblingsMiss = (before: ServerId[], outgoing: readonly ServerId[]): boolean => {
  const changes = changesOf(before).map((voters): Configuration => ({ voters, outgoing, learners: [] }));
  return changes.some((one) => changes.some((other) => canMiss(one, other)));
};

test.each([1, 2, 3, 4, 5])('MC-5: two changes of the same %i members may miss each other if that is even', (size) => {
  const before = IDS.slice(0, size);
  expect(siblingsMiss(before, [])).toBe(size % 2 === 0);
  // JC-1: where the old members must agree to both changes, two of those always meet.
  expect(siblingsMiss(before, before)).toBe(false);
});
