/** Helpers for the options of a class poll. */
import type { AnswerOption } from '../../../formats/multiple-choice.ts';

/** Whether all options are server names or numbers. */
const areShortChoices = (choices: readonly AnswerOption[]): boolean =>
  choices.every(({ text }) => /^S?\d+$/.test(text));

/**
 * Returns the index of the option that a digit key counts a hand for, or -1. The digit names a server or a number for short
 * options, and a position otherwise.
 */
export function choiceOfDigit(choices: readonly AnswerOption[], digit: string): number {
  if (areShortChoices(choices)) return choices.findIndex(({ text }) => text === digit || text === `S${digit}`);
  return Number(digit) <= choices.length ? Number(digit) - 1 : -1;
}
