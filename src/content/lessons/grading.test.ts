import { expect, test } from 'vitest';
import type { LessonAnswer, LessonStep, AnswerPrompt } from './types.ts';
import type { WrongAnswerFeedback } from '../../formats/multiple-choice.ts';
import { isCompleteAnswer, gradeAnswer } from './grading.ts';

const otherwise: WrongAnswerFeedback = { misconception: 'Anything goes.', because: 'It does not.' };
const specificFeedback: WrongAnswerFeedback = { misconception: 'The first wins.', because: 'It did not.' };

function grade(prompt: AnswerPrompt, answer: LessonAnswer | null) {
  const question = { text: '', prompt, until: 'end', observation: null, because: '' };
  const verdict = gradeAnswer({ id: 's', text: '', question } satisfies LessonStep, answer);
  if (verdict === null) return 'none';
  return verdict.right ? 'right' : verdict.wrong!.misconception;
}

test('a server answer must contain exactly the correct servers, in any order', () => {
  const prompt: AnswerPrompt = {
    kind: 'server',
    right: [1, 3],
    wrong: [
      { answer: 1, ...specificFeedback },
      { answer: [1, 2], ...specificFeedback },
    ],
    otherwise,
  };
  const servers = (...servers: number[]) => grade(prompt, { kind: 'server', servers });
  expect(servers(3, 1)).toBe('right');
  expect(servers(1)).toBe('The first wins.');
  expect(servers(2, 1)).toBe('The first wins.');
  expect(servers(1, 2, 3)).toBe('Anything goes.');
});

test('grades choices, messages, entries, logs and numbers', () => {
  const options = [
    { text: 'Yes', right: true },
    { text: 'No', ...specificFeedback },
  ];
  expect(grade({ kind: 'choice', answers: options }, { kind: 'choice', option: 0 })).toBe('right');
  expect(grade({ kind: 'choice', answers: options }, { kind: 'choice', option: 1 })).toBe('The first wins.');
  const message = { type: 'AppendEntries', from: 1, to: 2 } as const;
  const messages: AnswerPrompt = { kind: 'message', right: [message], otherwise };
  expect(grade(messages, { kind: 'message', message })).toBe('right');
  expect(grade(messages, { kind: 'message', message: { ...message, to: 3 } })).toBe('Anything goes.');
  const entries: AnswerPrompt = { kind: 'entry', right: [{ server: 1, index: 2 }], otherwise };
  expect(grade(entries, { kind: 'entry', server: 1, index: 2 })).toBe('right');
  expect(grade(entries, { kind: 'entry', server: 2, index: 2 })).toBe('Anything goes.');
  const log: AnswerPrompt = {
    kind: 'log',
    server: 1,
    right: '1 1 4',
    wrong: [{ answer: '1 1', ...specificFeedback }],
    otherwise,
  };
  expect(grade(log, { kind: 'log', log: '  1 1   4 ' })).toBe('right');
  expect(grade(log, { kind: 'log', log: '1  1' })).toBe('The first wins.');
  expect(grade(log, { kind: 'log', log: '11 4' })).toBe('Anything goes.');
  const number: AnswerPrompt = { kind: 'number', right: 3, unit: 'votes', otherwise };
  expect(grade(number, { kind: 'number', number: 3 })).toBe('right');
  expect(grade(number, { kind: 'number', number: 4 })).toBe('Anything goes.');
});

test('gives no grade for a missing answer, a class poll, or an answer of the wrong kind', () => {
  const prompt: AnswerPrompt = { kind: 'number', right: 3, unit: 'votes', otherwise };
  expect(grade(prompt, null)).toBe('none');
  expect(grade(prompt, { kind: 'hands', hands: [1, 2] })).toBe('none');
  expect(grade(prompt, { kind: 'server', servers: [3] })).toBe('none');
});

test('an answer is incomplete if it is empty, malformed or of the wrong kind', () => {
  const log: AnswerPrompt = { kind: 'log', server: 1, right: '1', otherwise };
  expect(isCompleteAnswer(log, null)).toBe(false);
  expect(isCompleteAnswer(log, { kind: 'log', log: ' ' })).toBe(false);
  expect(isCompleteAnswer(log, { kind: 'log', log: '1 x' })).toBe(false);
  expect(isCompleteAnswer(log, { kind: 'log', log: '1 2' })).toBe(true);
  expect(isCompleteAnswer(log, { kind: 'number', number: 1 })).toBe(false);
  expect(isCompleteAnswer({ kind: 'server', right: [1], otherwise }, { kind: 'server', servers: [] })).toBe(false);
  expect(isCompleteAnswer({ kind: 'number', right: 1, unit: '', otherwise }, { kind: 'number', number: NaN })).toBe(
    false,
  );
});
