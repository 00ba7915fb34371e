import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CONDITIONS } from '../../../sim/conditions/index.ts';
import { standardName } from '../../former-names.ts';
import { EXPECTATIONS } from '../expectations/index.ts';
import { VERBS } from '../verbs/index.ts';
import { runScenario } from '../runner/runner.ts';
import { readScenario } from './reader.ts';
import { readmeExamples } from './testing/examples.ts';

// The README promises that what it shows can be copied.
const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
const inline = [...readme.matchAll(/`(\{ .+? \})`/g)].map(([, text]) => text!);
const words = (key: string): string[] =>
  inline.map((text) => new RegExp(`^\\{.*"${key}": "(\\w+)"`).exec(text)?.[1] ?? '');

test('examples are found', () => {
  expect(readmeExamples.length).toBe(5);
  expect(inline.length).toBeGreaterThan(40);
});

test.each(readmeExamples)('a whole file is valid, and all goes as it says: %#', (text) => {
  const read = readScenario(text);
  expect(read.ok ? [] : read.problems).toEqual([]);
  if (read.ok) expect(runScenario(read.scenario).failures).toEqual([]);
});

test.each(inline.filter((text) => !text.includes('...') && !text.startsWith('{ "type"')))('%s is valid', (text) => {
  const step = /^\{ "(at|after|when|do)"/.test(text) ? text : `{ "expect": ${text} }`;
  const read = readScenario(`{ "raftarium": 1, "title": "T", "steps": [${step}] }`);
  expect(read.ok ? [] : read.problems).toEqual([]);
});

describe('there is an example of', () => {
  test.each(VERBS.map(({ id }) => id))('%s', (id) => expect(words('do')).toContain(id));
  test.each(CONDITIONS.map(({ id }) => id))('%s', (id) => expect(words('condition')).toContain(standardName(id)));
  test.each(EXPECTATIONS.map(({ id }) => id))('%s', (id) => expect(readme).toMatch(new RegExp(`[\`"]${id}[\`"]`)));
});
