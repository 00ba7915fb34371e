import { describe, expect, test } from 'vitest';
import { runScenario, readScenario } from '../../../formats/scenario/index.ts';
import { offsetOfPosition, SCENARIO_TEMPLATE, titleInSource } from './template.ts';

test('the template is a valid scenario whose expectations pass', () => {
  const result = readScenario(SCENARIO_TEMPLATE);
  expect(result.ok && runScenario(result.scenario).failures).toEqual([]);
});

test('finds the title in incomplete JSON', () => {
  expect(titleInSource(SCENARIO_TEMPLATE)).toBe('My scenario');
  expect(titleInSource('{ "title": " Who \\"leads\\"? ", "steps": [')).toBe('Who "leads"?');
  expect(titleInSource('{ “title”: “Who leads?”, “steps”: [')).toBe('Who leads?');
  expect(titleInSource('{ "title": "open')).toBe('');
  expect(titleInSource('')).toBe('');
});

describe('offsetOfPosition', () => {
  const text = 'ab\n\ncdef';
  test.each([
    [1, 1, 0],
    [1, 3, 2],
    [2, 1, 3],
    [3, 2, 5],
    [3, 99, 8],
    [99, 1, 8],
  ])('converts line %i, column %i to an offset within the text', (line, column, offset) =>
    expect(offsetOfPosition(text, line, column)).toBe(offset),
  );
});
