import { expect, test } from 'vitest';
import { pollChoicesFor } from './poll-choices.ts';
import type { WrongAnswerFeedback } from '../../formats/multiple-choice.ts';

// In a prompt, `wrong` has the feedback for specific wrong answers, and `otherwise` the feedback for all others.
const defaultFeedback: WrongAnswerFeedback = { misconception: 'Something else.', because: 'It is not so.' };
const specificFeedback: WrongAnswerFeedback = { misconception: 'One is enough.', because: 'It is not.' };

test('a number question lists 1 to the cluster size, plus any anticipated wrong answers', () => {
  const choices = pollChoicesFor(
    {
      kind: 'number',
      right: 3,
      unit: 'servers',
      wrong: [{ answer: 0, ...specificFeedback }],
      otherwise: defaultFeedback,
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
    { kind: 'server', right: [2], wrong: [{ answer: 1, ...specificFeedback }], otherwise: defaultFeedback },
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
      right: '1 3',
      wrong: [{ answer: '1 2', ...specificFeedback }],
      otherwise: defaultFeedback,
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
    pollChoicesFor({ kind: 'message', right: [replyToS4], otherwise: defaultFeedback }, 5).map(({ text }) => text),
  ).toEqual(['S1', 'S2', 'S3', 'S5']);
  expect(
    pollChoicesFor({ kind: 'message', right: [replyToS4, { ...replyToS4, to: 3 }], otherwise: defaultFeedback }, 5),
  ).toEqual([]);
});

test('an entry question has no poll choices', () => {
  expect(pollChoicesFor({ kind: 'entry', right: [{ server: 1, index: 1 }], otherwise: defaultFeedback }, 5)).toEqual(
    [],
  );
});
