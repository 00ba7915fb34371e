import { expect, test } from 'vitest';
import { brokenRuleText, mutantsOfRule } from './broken-rule-text.ts';
import { brokenRulesSummary } from './broken-rules.ts';

test('the summary names the requirements that are turned off', () => {
  expect(brokenRulesSummary([])).toBe('');
  expect(brokenRulesSummary(['commitsByCount'])).toBe('Rule off: current-term commit rule (CM-1)');
  expect(brokenRulesSummary(['forgetsVote', 'commitsByCount'])).toBe(
    '2 rules off: requirement to persist the vote, current-term commit rule',
  );
  expect(brokenRuleText('commitsByCount')).toMatchObject({ rule: 'CM-1', number: 'M10' });
});

test('a rule lists the ways in which it can be broken', () => {
  expect(mutantsOfRule('RV-3').map(({ id }) => id)).toEqual([
    'votesForAnyLog',
    'comparesLength',
    'comparesTerm',
    'wantsLongerLog',
  ]);
  expect(mutantsOfRule('PS-4')).toEqual([]);
});
