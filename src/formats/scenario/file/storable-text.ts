/** Makes text that was typed, pasted or linked fit a scenario file, which slides and figures are made from. */
import type { ScenarioQuestion } from '../types.ts';
import { CONTROL_CHARACTER } from '../values/plain-text.ts';
import { STORY_LIMITS } from './limits.ts';

const CONTROL_CHARACTERS = new RegExp(CONTROL_CHARACTER, 'gu');

interface StepTexts {
  readonly note: string;
  readonly headline?: string;
  readonly question?: ScenarioQuestion | null;
}

/** Every kind of line break becomes a newline, other control characters become spaces, and a text that is too long is shortened. */
function toStorableText(text: string, maxLength: number): string {
  const plain = text.replaceAll(/\r\n?|[\u2028\u2029]/g, '\n').replaceAll(CONTROL_CHARACTERS, ' ');
  // The cut must not leave half of a surrogate pair.
  return plain.length <= maxLength ? plain : `${plain.slice(0, maxLength - 1).replace(/\p{Cs}$/u, '')}…`;
}

export const toStorableLine = (text: string, maxLength: number): string =>
  toStorableText(text, maxLength).replaceAll('\n', ' ');

const toStorableQuestion = (question: ScenarioQuestion): ScenarioQuestion => ({
  ...question,
  text: toStorableLine(question.text, STORY_LIMITS.question),
  answers: question.answers.map((answer) => ({
    ...answer,
    text: toStorableLine(answer.text, STORY_LIMITS.answer),
    because: toStorableText(answer.because, STORY_LIMITS.explanation),
  })),
});

export const withStorableTexts = <Step extends StepTexts>(step: Step): Step => ({
  ...step,
  note: toStorableText(step.note, STORY_LIMITS.note),
  ...(step.headline && { headline: toStorableLine(step.headline, STORY_LIMITS.headline) }),
  ...(step.question && { question: toStorableQuestion(step.question) }),
});
