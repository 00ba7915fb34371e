/** Turns a lesson question into a list of choices that a class can vote on. */
import type { AnswerPrompt } from './types.ts';
import { type AnswerOption, optionText, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

/** The full text of the chosen option; empty if the prompt has no such option. */
export function chosenText(prompt: AnswerPrompt, option: number): string {
  const chosenOption = prompt.kind === 'choice' ? prompt.answers[option] : undefined;
  return chosenOption === undefined ? '' : optionText(chosenOption);
}

/** Returns no choices if listing them would reveal the correct answer, as it would for log entries. */
export function pollChoicesFor(prompt: AnswerPrompt, clusterSize: number): readonly AnswerOption[] {
  switch (prompt.kind) {
    case 'choice':
      return prompt.answers;
    case 'server':
      return serverIds(clusterSize).map((id) => toOption(`S${id}`, prompt.right.includes(id), feedbackFor(prompt, id)));
    case 'number':
      return numbersOf(prompt, clusterSize).map((n) => toOption(String(n), n === prompt.right, feedbackFor(prompt, n)));
    case 'log':
      return [prompt.right, ...(prompt.wrong ?? []).map(({ answer }) => answer)]
        .sort()
        .map((log) => toOption(log, log === prompt.right, feedbackFor(prompt, log)));
    case 'message':
      return sendersOf(prompt.right, clusterSize).map((id) =>
        toOption(
          `S${id}`,
          prompt.right.some(({ from }) => from === id),
          prompt.otherwise,
        ),
      );
    case 'entry':
      return [];
  }
}

const toOption = (text: string, right: boolean, feedback: WrongAnswerFeedback): AnswerOption =>
  right ? { text, right } : { text, misconception: feedback.misconception, because: feedback.because };

const serverIds = (clusterSize: number): readonly number[] => Array.from({ length: clusterSize }, (_, i) => i + 1);

/** Returns the feedback for this specific wrong answer, or the default feedback (`otherwise`). */
const feedbackFor = <Answer>(
  {
    wrong = [],
    otherwise,
  }: {
    readonly wrong?: readonly ({ readonly answer: Answer } & WrongAnswerFeedback)[];
    readonly otherwise: WrongAnswerFeedback;
  },
  givenAnswer: Answer,
): WrongAnswerFeedback => wrong.find(({ answer }) => answer === givenAnswer) ?? otherwise;

/**
 * Includes every number from 1 to the cluster size, so that the list doesn't hint at the answer, and all anticipated
 * answers.
 */
function numbersOf(
  { right, wrong = [] }: Extract<AnswerPrompt, { kind: 'number' }>,
  clusterSize: number,
): readonly number[] {
  const numbers = new Set([...serverIds(clusterSize), right, ...wrong.map(({ answer }) => answer)]);
  return [...numbers].sort((a, b) => a - b);
}

/** Returns the possible senders if all correct messages go from a server to the same recipient, and otherwise none. */
function sendersOf(right: Extract<AnswerPrompt, { kind: 'message' }>['right'], clusterSize: number): readonly number[] {
  const recipient = right[0]?.to;
  const isIdentifiedBySender = right.every((message) => message.to === recipient && message.from > 0);
  return isIdentifiedBySender ? serverIds(clusterSize).filter((id) => id !== recipient) : [];
}
