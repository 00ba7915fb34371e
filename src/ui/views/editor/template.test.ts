import { describe, expect, test } from 'vitest';
import { runScenario, readScenario } from '../../../formats/scenario/index.ts';
import { offsetOfPosition, SCENARIO_TEMPLATE, titleInSource } from './template.ts';

test('a new scenario is valid, and all goes as it says', () => {
  const read = readScenario(SCENARIO_TEMPLATE);
  expect(read.ok && runScenario(read.scenario).failures).toEqual([]);
});

test('the title is found in text that is not finished', () => {
  expect(titleInSource(SCENARIO_TEMPLATE)).toBe('My scenario');
  expect(titleInSource('{ "title": " Who \\"leads\\"? ", "steps": [')).toBe('Who "leads"?');
  expect(titleInSource('{ “title”: “Who leads?”, “steps”: [')).toBe('Who leads?');
  expect(titleInSource('{ "title": "open')).toBe('');
  expect(titleInSource('')).toBe('');
});

describe('a place in the text', () => {
  const text = 'ab\n\ncdef';
  test.each([
    [1, 1, 0],
    [1, 3, 2],
    [2, 1, 3],
    [3, 2, 5],
    [3, 99, 8],
    [99, 1, 8],
  ])('line %i, column %i', (line, column, offset) => expect(offsetOfPosition(text, line, column)).toBe(offset));
});
