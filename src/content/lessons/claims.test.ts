/**
 * Text that makes a general statement ("always", "never") must list its claims from `model-checker/claims`. An empty
 * list means that the statement is only about the run shown.
 */
import { expect, test } from 'vitest';
import { generalSentences } from '../testing/general-statements.ts';
import { LESSONS, tour } from './index.ts';
import { QUIZ } from '../quiz/index.ts';

test.each([...LESSONS, tour].map((lesson) => [lesson.id, lesson] as const))(
  'lesson %s lists the claims behind its general statements',
  (_, { steps, ...description }) => {
    const unsupportedSentences = steps
      .filter(({ modelCheckerClaims }) => modelCheckerClaims === undefined)
      .flatMap((step) => generalSentences(step));
    expect(unsupportedSentences).toEqual([]);
    // A general statement in the lesson's description must be backed by a claim of one of its steps.
    if (generalSentences(description).length > 0)
      expect(steps.flatMap(({ modelCheckerClaims = [] }) => modelCheckerClaims)).not.toEqual([]);
  },
);

test.each(QUIZ.map((item) => [item.id, item] as const))(
  'quiz item %s lists the claims behind its general statements',
  (_, item) => {
    if (item.modelCheckerClaims === undefined) expect(generalSentences(item)).toEqual([]);
  },
);
