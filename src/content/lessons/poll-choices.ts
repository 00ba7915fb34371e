/** Turns a lesson question into a list of choices that a class can vote on. */
import type { AnswerPrompt } from './types.ts';
import { type AnswerOption, optionText, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

/** The full text of the chosen option; empty if the prompt has no such option. */
export function chosenOptionText(prompt: AnswerPrompt, option: number): string {
  const chosenOption = prompt.kind === 'choice' ? prompt.answers[option] : undefined;
  return chosenOption === undefined ? '' : optionText(chosenOption);
}

/** Returns no choices if listing them would reveal the correct answer, as it would for log entries. */
export function pollChoicesFor(prompt: AnswerPrompt, clusterSize: number): readonly AnswerOption[] {
  switch (prompt.kind) {
    case 'choice':
      return prompt.answers;
    case 'server':
      return serverIds(clusterSize).map((id) =>
        toOption(`S${id}`, prompt.correctAnswer.includes(id), feedbackFor(prompt, id)),
      );
    case 'number':
      return numberChoices(prompt, clusterSize).map((n) =>
        toOption(String(n), n === prompt.correctAnswer, feedbackFor(prompt, n)),
      );
    case 'log':
      return [prompt.correctAnswer, ...(prompt.wrongAnswerFeedback ?? []).map(({ answer }) => answer)]
        .sort()
        .map((log) => toOption(log, log === prompt.correctAnswer, feedbackFor(prompt, log)));
    case 'message':
      return possibleSenders(prompt.correctAnswer, clusterSize).map((id) =>
        toOption(
          `S${id}`,
          prompt.correctAnswer.some(({ from }) => from === id),
          prompt.defaultFeedback,
        ),
      );
    case 'entry':
      return [];
  }
}

const toOption = (text: string, right: boolean, feedback: WrongAnswerFeedback): AnswerOption =>
  right ? { text, right } : { text, misconception: feedback.misconception, because: feedback.because };

const serverIds = (clusterSize: number): readonly number[] => Array.from({ length: clusterSize }, (_, i) => i + 1);

const feedbackFor = <Answer>(
  {
    wrongAnswerFeedback = [],
    defaultFeedback,
  }: {
    readonly wrongAnswerFeedback?: readonly ({ readonly answer: Answer } & WrongAnswerFeedback)[];
    readonly defaultFeedback: WrongAnswerFeedback;
  },
  givenAnswer: Answer,
): WrongAnswerFeedback => wrongAnswerFeedback.find(({ answer }) => answer === givenAnswer) ?? defaultFeedback;

/**
 * Includes every number from 1 to the cluster size, so that the list doesn't hint at the answer, and all anticipated
 * answers.
 */
function numberChoices(
  { correctAnswer, wrongAnswerFeedback = [] }: Extract<AnswerPrompt, { kind: 'number' }>,
  clusterSize: number,
): readonly number[] {
  const numbers = new Set([
    ...serverIds(clusterSize),
    correctAnswer,
    ...wrongAnswerFeedback.map(({ answer }) => answer),
  ]);
  return [...numbers].sort((a, b) => a - b);
}

/** Returns the possible senders if all correct messages go from a server to the same recipient, and otherwise none. */
function possibleSenders(
  correctMessages: Extract<AnswerPrompt, { kind: 'message' }>['correctAnswer'],
  clusterSize: number,
): readonly number[] {
  const recipient = correctMessages[0]?.to;
  const isIdentifiedBySender = correctMessages.every((message) => message.to === recipient && message.from > 0);
  return isIdentifiedBySender ? serverIds(clusterSize).filter((id) => id !== recipient) : [];
}
