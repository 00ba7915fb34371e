/** How the answers of a class are shown. */
import type { AnswerOption } from '../../../formats/multiple-choice.ts';

/** Names of servers and numbers need no letters beside them. */
export const areShortChoices = (choices: readonly AnswerOption[]): boolean =>
  choices.every(({ text }) => /^S?\d+$/.test(text));

/** Which answer a digit is a hand for: the server or the number of that name, else the one that stands there; or -1. */
export function choiceOfDigit(choices: readonly AnswerOption[], digit: string): number {
  if (areShortChoices(choices)) return choices.findIndex(({ text }) => text === digit || text === `S${digit}`);
  return Number(digit) <= choices.length ? Number(digit) - 1 : -1;
}

/** Of the wrong choices the one with the most hands, if anybody raised one. */
export function mostPopularWrongChoice(
  choices: readonly AnswerOption[],
  hands: readonly number[],
): AnswerOption | null {
  const missed = choices
    .map((choice, i) => ({ choice, count: hands[i] ?? 0 }))
    .filter(({ choice, count }) => !choice.right && count > 0)
    .sort((a, b) => b.count - a.count);
  return missed[0]?.choice ?? null;
}
