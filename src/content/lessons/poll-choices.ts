/** Turns a lesson question into a list of choices that a class can vote on. */
import type { AnswerPrompt } from './types.ts';
import { type AnswerOption, optionText, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

/** The full text of the chosen option; empty if the prompt has no such option. */
export function chosenText(prompt: AnswerPrompt, option: number): string {
  const chosen = prompt.kind === 'choice' ? prompt.answers[option] : undefined;
  return chosen === undefined ? '' : optionText(chosen);
}

/** Returns no choices if listing them would reveal the correct answer, as it would for log entries. */
export function pollChoicesFor(prompt: AnswerPrompt, size: number): readonly AnswerOption[] {
  switch (prompt.kind) {
    case 'choice':
      return prompt.answers;
    case 'server':
      return servers(size).map((id) => toOption(`S${id}`, prompt.right.includes(id), feedbackFor(prompt, id)));
    case 'number':
      return numbersOf(prompt, size).map((n) => toOption(String(n), n === prompt.right, feedbackFor(prompt, n)));
    case 'log':
      return [prompt.right, ...(prompt.wrong ?? []).map(({ answer }) => answer)]
        .sort()
        .map((log) => toOption(log, log === prompt.right, feedbackFor(prompt, log)));
    case 'message':
      return sendersOf(prompt.right, size).map((id) =>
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

const servers = (size: number): readonly number[] => Array.from({ length: size }, (_, i) => i + 1);

const feedbackFor = <Answer>(
  {
    wrong = [],
    otherwise,
  }: {
    readonly wrong?: readonly ({ readonly answer: Answer } & WrongAnswerFeedback)[];
    readonly otherwise: WrongAnswerFeedback;
  },
  given: Answer,
): WrongAnswerFeedback => wrong.find(({ answer }) => answer === given) ?? otherwise;

/**
 * Includes every number from 1 to the cluster size, so that the list doesn't hint at the answer, and all anticipated
 * answers.
 */
function numbersOf({ right, wrong = [] }: Extract<AnswerPrompt, { kind: 'number' }>, size: number): readonly number[] {
  const all = new Set([...servers(size), right, ...wrong.map(({ answer }) => answer)]);
  return [...all].sort((a, b) => a - b);
}

/** Returns the possible senders if all correct messages go from a server to the same recipient, and otherwise none. */
function sendersOf(right: Extract<AnswerPrompt, { kind: 'message' }>['right'], size: number): readonly number[] {
  const to = right[0]?.to;
  const isIdentifiedBySender = right.every((message) => message.to === to && message.from > 0);
  return isIdentifiedBySender ? servers(size).filter((id) => id !== to) : [];
}
