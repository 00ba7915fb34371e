/** Helpers for the options of a class poll. */
import type { AnswerOption } from '../../../formats/multiple-choice.ts';

/** Whether all options are server names or numbers, which need no letter labels. */
export const areShortChoices = (choices: readonly AnswerOption[]): boolean =>
  choices.every(({ text }) => /^S?\d+$/.test(text));

/**
 * Returns the index of the option that a digit key votes for, or -1. The digit names a server or a number for short
 * options, and a position otherwise.
 */
export function choiceOfDigit(choices: readonly AnswerOption[], digit: string): number {
  if (areShortChoices(choices)) return choices.findIndex(({ text }) => text === digit || text === `S${digit}`);
  return Number(digit) <= choices.length ? Number(digit) - 1 : -1;
}

/** Returns the wrong option with the most votes, or null if no wrong option has any. */
export function mostPopularWrongChoice(
  choices: readonly AnswerOption[],
  voteCounts: readonly number[],
): AnswerOption | null {
  const wrongChoices = choices
    .map((choice, i) => ({ choice, count: voteCounts[i] ?? 0 }))
    .filter(({ choice, count }) => !choice.right && count > 0)
    .sort((a, b) => b.count - a.count);
  return wrongChoices[0]?.choice ?? null;
}
