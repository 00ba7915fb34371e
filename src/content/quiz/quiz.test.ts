/** What holds for every quiz item. */
import { expect, test } from 'vitest';
import { playLessonRun } from '../lessons/testing/lesson-runs.ts';
import { LESSONS, QUIZ } from '../lessons/index.ts';
import { PROOF_CAPTIONS } from './proof-captions.ts';

test('each has an id of its own, and a lesson that it belongs to', () => {
  expect(QUIZ.length).toBeGreaterThan(10);
  expect(new Set(QUIZ.map(({ id }) => id)).size).toBe(QUIZ.length);
  const asked = new Set(LESSONS.flatMap(({ quiz }) => quiz));
  for (const { id } of QUIZ) {
    expect(id).toMatch(/^q\d\d$/);
    expect(asked, 'nobody would ever be asked').toContain(id);
  }
});

test('whoever opens the run that proves an answer reads what to look at, in two short lines', () => {
  expect(Object.keys(PROOF_CAPTIONS).sort()).toEqual(QUIZ.map(({ id }) => id).sort());
  for (const text of Object.values(PROOF_CAPTIONS)) expect(text.length, text).toBeLessThanOrEqual(64);
});

test.each(QUIZ.map((item) => [item.id, item] as const))(
  '%s is asked in several guises, and a run proves it',
  (id, item) => {
    expect(item.forms.length).toBeGreaterThanOrEqual(item.hard ? 3 : 2);
    expect(new Set(item.forms.map(({ ask }) => ask)).size).toBe(item.forms.length);
    for (const { ask, options, because } of item.forms) {
      expect(options.length, ask).toBeGreaterThanOrEqual(2);
      expect(options.length, ask).toBeLessThanOrEqual(4);
      expect(
        options.filter(({ wrong }) => wrong === null),
        `${id}: ${ask}`,
      ).not.toHaveLength(0);
      expect(
        options.filter(({ wrong }) => wrong !== null),
        `${id}: ${ask}`,
      ).not.toHaveLength(0);
      expect(because).not.toBe('');
      for (const { wrong } of options) if (wrong !== null) expect(wrong.misconception && wrong.because).not.toBe('');
    }
    const { problems, worldAt } = playLessonRun(item.proof.run);
    expect(problems).toEqual([]);
    expect(worldAt(item.proof.at).events).toBeGreaterThan(0);
  },
);
