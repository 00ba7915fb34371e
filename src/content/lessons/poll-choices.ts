/** What a class can raise its hands for: the answers by letters, the servers, or the values that are told apart. */
import type { AnswerPrompt } from './types.ts';
import { type AnswerOption, optionText, type WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

/** The full text of the chosen option; empty if the prompt has no such option. */
export function chosenText(prompt: AnswerPrompt, option: number): string {
  const chosen = prompt.kind === 'choice' ? prompt.answers[option] : undefined;
  return chosen === undefined ? '' : optionText(chosen);
}

/** Empty where a list of the answers would give the right one away, as for entries. */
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

/** As many as there are servers, so that being listed says nothing of a number; and those that are told apart. */
function numbersOf({ right, wrong = [] }: Extract<AnswerPrompt, { kind: 'number' }>, size: number): readonly number[] {
  const all = new Set([...servers(size), right, ...wrong.map(({ answer }) => answer)]);
  return [...all].sort((a, b) => a - b);
}

/** Whose message, where all that come into question go to the same server; of a client's there is one. */
function sendersOf(right: Extract<AnswerPrompt, { kind: 'message' }>['right'], size: number): readonly number[] {
  const to = right[0]?.to;
  const isTold = right.every((message) => message.to === to && message.from > 0);
  return isTold ? servers(size).filter((id) => id !== to) : [];
}
