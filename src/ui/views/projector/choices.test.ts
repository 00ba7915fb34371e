import { expect, test } from 'vitest';
import type { AnswerOption } from '../../../formats/multiple-choice.ts';
import { choiceOfDigit } from './choices.ts';

const optionsOf = (...texts: readonly string[]): readonly AnswerOption[] => texts.map((text) => ({ text }));

test('a digit counts a hand for the server or the number that it names', () => {
  expect(choiceOfDigit(optionsOf('0', '1', '2', '3'), '3')).toBe(3);
  expect(choiceOfDigit(optionsOf('S1', 'S2', 'S3', 'S5'), '5')).toBe(3);
  expect(choiceOfDigit(optionsOf('S1', 'S2', 'S3', 'S5'), '4')).toBe(-1);
});

test('for other answers, a digit counts a hand for the option at that position, if there is one', () => {
  expect(choiceOfDigit(optionsOf('1 2', '1 3'), '1')).toBe(0);
  expect(choiceOfDigit(optionsOf('1 2', '1 3'), '3')).toBe(-1);
});
