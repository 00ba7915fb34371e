import { expect, test } from 'vitest';
import { pollChoicesFor } from './poll-choices.ts';
import type { WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

const defaultFeedback: WrongAnswerFeedback = { misconception: 'Something else.', because: 'It is not so.' };
const specificFeedback: WrongAnswerFeedback = { misconception: 'One is enough.', because: 'It is not.' };

test('a number question lists 1 to the cluster size, plus any anticipated wrong answers', () => {
  const choices = pollChoicesFor(
    {
      kind: 'number',
      correctAnswer: 3,
      unit: 'servers',
      wrongAnswerFeedback: [{ answer: 0, ...specificFeedback }],
      defaultFeedback,
    },
    5,
  );
  expect(choices.map(({ text }) => text)).toEqual(['0', '1', '2', '3', '4', '5']);
  expect(choices.filter(({ right }) => right).map(({ text }) => text)).toEqual(['3']);
  expect(choices[0]?.misconception).toBe(specificFeedback.misconception);
  expect(choices[1]).toMatchObject(defaultFeedback);
});

test('each wrong server has its own misconception or the default one', () => {
  const choices = pollChoicesFor(
    { kind: 'server', correctAnswer: [2], wrongAnswerFeedback: [{ answer: 1, ...specificFeedback }], defaultFeedback },
    3,
  );
  expect(choices.map(({ misconception }) => misconception)).toEqual([
    specificFeedback.misconception,
    undefined,
    defaultFeedback.misconception,
  ]);
});

test('logs are sorted, so that their order does not reveal the correct one', () => {
  const choices = pollChoicesFor(
    {
      kind: 'log',
      server: 3,
      correctAnswer: '1 3',
      wrongAnswerFeedback: [{ answer: '1 2', ...specificFeedback }],
      defaultFeedback,
    },
    5,
  );
  expect(choices.map(({ text, right = false }) => [text, right])).toEqual([
    ['1 2', false],
    ['1 3', true],
  ]);
});

test('a message question lists all possible senders, but only if there is a single recipient', () => {
  const replyToS4 = { type: 'RequestVoteResponse', from: 2, to: 4 } as const;
  expect(
    pollChoicesFor({ kind: 'message', correctAnswer: [replyToS4], defaultFeedback }, 5).map(({ text }) => text),
  ).toEqual(['S1', 'S2', 'S3', 'S5']);
  expect(
    pollChoicesFor({ kind: 'message', correctAnswer: [replyToS4, { ...replyToS4, to: 3 }], defaultFeedback }, 5),
  ).toEqual([]);
});

test('an entry question has no poll choices', () => {
  expect(pollChoicesFor({ kind: 'entry', correctAnswer: [{ server: 1, index: 1 }], defaultFeedback }, 5)).toEqual([]);
});
