/** What is said of all runs of Raft names its claims, which `model-checker/claims` holds; of this run alone, it says so by naming none. */
import { expect, test } from 'vitest';
import { generalSentences } from '../testing/general-statements.ts';
import { LESSONS, tour } from './index.ts';
import { QUIZ } from '../quiz/index.ts';

test.each([...LESSONS, tour].map((lesson) => [lesson.id, lesson] as const))('%s', (_, { steps, ...about }) => {
  const unsaid = steps.filter(({ claims }) => claims === undefined).flatMap((step) => generalSentences(step));
  expect(unsaid).toEqual([]);
  // What stands on a lesson's card is what its steps teach.
  if (generalSentences(about).length > 0) expect(steps.flatMap(({ claims = [] }) => claims)).not.toEqual([]);
});

test.each(QUIZ.map((item) => [item.id, item] as const))('%s', (_, item) => {
  if (item.claims === undefined) expect(generalSentences(item)).toEqual([]);
});
