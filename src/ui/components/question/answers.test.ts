import { describe, expect, test } from 'vitest';
import { makeMessage } from '../../testing/scene.ts';
import {
  answerText,
  findMessage,
  MAX_ANSWER_LOG_LENGTH,
  selectableMessages,
  parseLogAnswer,
  messageRefOf,
  correctAnswerText,
  toggleServerInAnswer,
} from './answers.ts';

describe('servers as an answer', () => {
  const none = null;
  test('of one alone the newest counts, and a second click takes it away', () => {
    const first = toggleServerInAnswer(none, 3, false);
    expect(toggleServerInAnswer(first, 1, false)).toEqual({ kind: 'server', servers: [1] });
    expect(toggleServerInAnswer(first, 3, false)).toBeNull();
  });
  test('of several each joins or leaves, in the order of ids', () => {
    const two = toggleServerInAnswer(toggleServerInAnswer(none, 5, true), 3, true);
    expect(two).toEqual({ kind: 'server', servers: [3, 5] });
    expect(toggleServerInAnswer(two, 3, true)).toEqual({ kind: 'server', servers: [5] });
  });
});

describe('a log as it is typed', () => {
  test('may be written with spaces, commas or nothing between', () => {
    for (const text of ['1 1 4', '114', '1,1,4', ' 1  1 4 ']) expect(parseLogAnswer(text, true)).toEqual([1, 1, 4]);
  });
  test('keeps terms of two digits whole where there are any', () =>
    expect(parseLogAnswer('1 12', false)).toEqual([1, 12]));
  test('is no longer than any log that is asked for', () =>
    expect(parseLogAnswer('1'.repeat(99), true)).toHaveLength(MAX_ANSWER_LOG_LENGTH));
});

describe('messages as an answer', () => {
  const late = makeMessage(8, { from: 4, to: 2, kind: 'voteGranted', sentAt: 20 });
  const early = makeMessage(9, { from: 4, to: 2, kind: 'voteRefused', sentAt: 10 });
  const other = makeMessage(7, { from: 1, to: 2, kind: 'append' });
  test('mean the one that was sent first', () =>
    expect(findMessage([late, other, early], messageRefOf(late))).toBe(early));
  test('are each offered once, by server', () =>
    expect(selectableMessages([late, other, early])).toEqual([other, early]));
});

test('options with the same first line are told apart by their second line', () => {
  const wrong = { misconception: '', because: '' };
  const answers = [
    { text: 'No', detail: 'It sends its snapshot instead.', right: true },
    { text: 'No', detail: 'S2 sends the entry.', ...wrong },
  ];
  const question = {
    text: '',
    prompt: { kind: 'choice', answers },
    until: 'x',
    observation: null,
    because: '',
  } as const;
  expect(correctAnswerText(question.prompt)).toBe('No. It sends its snapshot instead.');
  expect(answerText({ kind: 'choice', option: 1 }, question)).toBe('No. S2 sends the entry.');
});

test('an answer is told as the reader would say it', () => {
  const question = {
    text: '',
    prompt: { kind: 'number', right: 3, unit: 'servers', otherwise: { misconception: '', because: '' } },
    until: 'x',
    observation: null,
    because: '',
  } as const;
  expect(answerText({ kind: 'number', number: 2 }, question)).toBe('2 servers');
  expect(answerText({ kind: 'server', servers: [1, 3, 5] }, question)).toBe('S1, S3 and S5');
});
