import { expect, test } from 'vitest';
import { brokenRuleText, brokenRulesSummary, mutantsOfRule } from './broken-rules.ts';

test('a rule that is off is told by its id and by what is not asked any more', () => {
  expect(brokenRulesSummary([])).toBe('');
  expect(brokenRulesSummary(['commitsByCount'])).toBe('Rule off: CM-1, own term only');
  expect(brokenRulesSummary(['forgetsVote', 'commitsByCount'])).toBe('2 rules off: PS-2, CM-1');
  expect(brokenRuleText('commitsByCount')).toMatchObject({ rule: 'CM-1', number: 'M10' });
});

test('a rule lists the ways in which it can be off', () => {
  expect(mutantsOfRule('RV-3').map(({ id }) => id)).toEqual([
    'votesForAnyLog',
    'comparesLength',
    'comparesTerm',
    'wantsLongerLog',
  ]);
  expect(mutantsOfRule('PS-4')).toEqual([]);
});
