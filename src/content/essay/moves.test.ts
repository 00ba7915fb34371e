import { expect, test } from 'vitest';
import { readMoves } from './moves.ts';
import { disabledRulesAfter, ESSAY_RULES } from './rules.ts';
import { boardOf, failureOf, fixNamed } from './testing/boards.ts';

test.each([
  ['t2', 'timeout-2'],
  ['23', 'deliver-2-3'],
  ['w1', 'write-1'],
  ['c3', 'crash-3'],
  ['r2', 'restart-2'],
  ['d12', 'delay-1-2'],
  ['l12', 'release-1-2'],
])('%s is the move %s', (text, move) => expect(readMoves(text)).toEqual([move]));

test('only the rules that are not on the card yet are off', () => {
  expect(disabledRulesAfter(4)).toEqual(['votesForAnyLog', 'commitsByCount']);
  expect(disabledRulesAfter(ESSAY_RULES.length)).toEqual([]);
});

test('a fix takes the place of its section’s rule, and the later rules stay off', () => {
  expect(fixNamed('election-restriction A').fixed.disabledRules).toEqual(['comparesLengthFirst', 'commitsByCount']);
  expect(fixNamed('election-restriction C').fixed.disabledRules).toEqual(['commitsByCount']);
});

test.each([
  ['majority B', true],
  ['terms A', true],
  ['terms B', false],
  ['terms C', false],
])('with the fix %s, terms are hidden: %s', (name, hidesTerms) =>
  expect(fixNamed(name).fixed.hidesTerms).toBe(hidesTerms),
);

test('a failing run has the moves of its panels, and starts like its section unless it has its own start', () => {
  expect(failureOf('majority A')).toEqual({ ...boardOf('majority'), solution: ['timeout-2', 'write-2'] });
  expect(failureOf('majority C')).toMatchObject({
    setupMoves: readMoves('t1 12 13'),
    solution: readMoves('c3 w1 12'),
  });
});
