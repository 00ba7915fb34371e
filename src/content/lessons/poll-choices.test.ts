import { expect, test } from 'vitest';
import { pollChoicesFor } from './poll-choices.ts';
import type { WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

const otherwise: WrongAnswerFeedback = { misconception: 'Something else.', because: 'It is not so.' };
const believed: WrongAnswerFeedback = { misconception: 'One is enough.', because: 'It is not.' };

test('a number is among as many as there are servers, and those that are told apart', () => {
  const choices = pollChoicesFor(
    { kind: 'number', right: 3, unit: 'servers', wrong: [{ answer: 0, ...believed }], otherwise },
    5,
  );
  expect(choices.map(({ text }) => text)).toEqual(['0', '1', '2', '3', '4', '5']);
  expect(choices.filter(({ right }) => right).map(({ text }) => text)).toEqual(['3']);
  expect(choices[0]?.misconception).toBe(believed.misconception);
  expect(choices[1]).toMatchObject(otherwise);
});

test('a server that is told apart says what lies behind its hands', () => {
  const choices = pollChoicesFor({ kind: 'server', right: [2], wrong: [{ answer: 1, ...believed }], otherwise }, 3);
  expect(choices.map(({ misconception }) => misconception)).toEqual([
    believed.misconception,
    undefined,
    otherwise.misconception,
  ]);
});

test('of a log nothing tells the right one: it stands where it is sorted', () => {
  const choices = pollChoicesFor(
    { kind: 'log', server: 3, right: '1 3', wrong: [{ answer: '1 2', ...believed }], otherwise },
    5,
  );
  expect(choices.map(({ text, right = false }) => [text, right])).toEqual([
    ['1 2', false],
    ['1 3', true],
  ]);
});

test('a message is told by its sender, whoever may have sent one', () => {
  const to4 = { type: 'RequestVoteResponse', from: 2, to: 4 } as const;
  expect(pollChoicesFor({ kind: 'message', right: [to4], otherwise }, 5).map(({ text }) => text)).toEqual([
    'S1',
    'S2',
    'S3',
    'S5',
  ]);
  expect(pollChoicesFor({ kind: 'message', right: [to4, { ...to4, to: 3 }], otherwise }, 5)).toEqual([]);
});

test('an entry is not listed: whoever lists all entries draws the logs', () => {
  expect(pollChoicesFor({ kind: 'entry', right: [{ server: 1, index: 1 }], otherwise }, 5)).toEqual([]);
});
