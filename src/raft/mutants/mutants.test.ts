import { expect, test } from 'vitest';
import { disabledRuleText } from '../../narration/rules/disabled-rule-text.ts';
import { RULES, rules } from '../index.ts';
import {
  sortDisabledRules,
  isMutantId,
  MUTANT_IDS,
  MUTANT_RULES,
  MUTANTS,
  conflictingDisabledRule,
  rulesWith,
} from './index.ts';

test.each(MUTANT_IDS)('%s replaces one function, breaks an existing rule, and has a description', (id) => {
  const replacements = Object.entries(MUTANTS[id].ruleOverride);
  expect(replacements).toHaveLength(1);
  const [[name, change]] = replacements as [[keyof typeof rules, unknown]];
  expect(change).not.toBe(rules[name]);
  expect(Object.keys(RULES)).toContain(MUTANT_RULES[id]);
  const { referenceNumber, requirementName, label, help } = disabledRuleText(id);
  expect(referenceNumber).toMatch(/^M\d\db?$/);
  expect(requirementName).toMatch(/^[a-z].{5,}$/);
  expect(label).toMatch(/^[A-Z].*[^.]$/);
  expect(help).toMatch(/^.*[a-z]\.$/);
});

test('reference numbers are unique', () => {
  expect(new Set(Object.values(MUTANTS).map(({ referenceNumber }) => referenceNumber)).size).toBe(MUTANT_IDS.length);
});

test('the rule table differs from the standard one only in the rules that are off', () => {
  expect(rulesWith([])).toBe(rules);
  // `commitsByCount` replaces the commit rule (`mayCommit`), and `forgetsVote` what a restart loads (`recovered`).
  const table = rulesWith(['commitsByCount', 'forgetsVote']);
  const differingRules = Object.keys(rules).filter((name) => table[name as 'quorum'] !== rules[name as 'quorum']);
  expect(differingRules).toEqual(['recovered', 'mayCommit']);
  // The table keeps one shape for the JavaScript engine, whichever rules are off.
  expect(Object.keys(table)).toEqual(Object.keys(rules));
});

test('two mutants conflict if they replace the same function', () => {
  expect(conflictingDisabledRule('forgetsVote', ['commitsByCount', 'losesTail'])).toBe('losesTail');
  expect(conflictingDisabledRule('forgetsVote', ['commitsByCount', 'forgetsVote'])).toBeUndefined();
});

test('mutants are sorted in registry order', () => {
  expect(sortDisabledRules(['lowersCommitIndex', 'forgetsVote'])).toEqual(['forgetsVote', 'lowersCommitIndex']);
  expect([isMutantId('forgetsVote'), isMutantId('toString'), isMutantId(7)]).toEqual([true, false, false]);
});
