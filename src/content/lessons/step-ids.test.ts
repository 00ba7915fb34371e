import { stemmer } from 'stemmer';
import { expect, test } from 'vitest';
import { findLesson, LESSONS, tour } from './index.ts';
import { CONTENT_REVISION, findSuccessors, releasedStepIds } from './released-steps.ts';
import { findStepIndex } from './step-ids.ts';
import releasedTitlesJson from './testing/released-titles.json?raw';
import type { Lesson, LessonStep } from './types.ts';

const ALL_LESSONS = [...LESSONS, tour];

/**
 * By revision, lesson and step id, the `titleOf` each step that is new or has a new title. Revision 1 has every step of
 * c5dc288, 9dcba91c, 28ec8f70 and f075d518, with its last title. Revision 2 is bc8abee12, 3 is version 1.1, 4 is 1.2
 * and 1.3, and 5 is 1.4 and 1.5.
 */
const RELEASED_TITLES = JSON.parse(releasedTitlesJson) as Record<string, Record<string, Record<string, string>>>;
const REVISIONS = Object.keys(RELEASED_TITLES).map(Number);
const RELEASED_STEPS = REVISIONS.flatMap((revision) =>
  Object.entries(RELEASED_TITLES[revision]!).flatMap(([lessonId, titles]) =>
    Object.entries(titles).map(([stepId, title]) => ({ revision, lessonId, stepId, title })),
  ),
);

/** The current titles of the steps that make the same point as before, but in such different words that they look reused. */
const REWRITTEN: Readonly<Record<string, string>> = {
  'tour/back': 'Go back in time',
  'several-copies/down': 'Can you break this service?',
  'a-majority/three-down': 'How many crashes stop five servers?',
  'one-leader-per-term/s3-is-asked-twice': 'What if a server could vote twice?',
  'losing-a-leader/first-timeout': 'Can correct servers have two leaders?',
  'lost-promises/vote-lost': 'What if a vote were not saved to disk?',
  'lost-promises/entry-lost': 'What if the last entry were not saved to disk?',
  'safety-argument/commit-rule': 'Which rule preserves Leader Completeness here?',
  'safety-and-liveness/slow-network': 'Can timing stop a cluster?',
  'safety-and-liveness/which-setting': 'The network will stay this slow',
};

const titleOf = ({ question, slide, text }: LessonStep): string =>
  question?.text ?? slide?.headline ?? text.split('. ')[0]!;

const wordsOf = (text: string): Set<string> =>
  new Set(
    text
      .toLowerCase()
      .match(/[a-z]{4,}/g)
      ?.map(stemmer),
  );

/** Returns the fraction of the title's words that `text` has. */
function overlap(title: string, text: string): number {
  const [titleWords, words] = [[...wordsOf(title)], wordsOf(text)];
  return titleWords.filter((word) => words.has(word)).length / Math.max(titleWords.length, 1);
}

/** Whether the step has little to do with a released title, or another step's title is much closer to it. */
function looksReused({ steps }: Lesson, step: LessonStep, title: string): boolean {
  if (titleOf(step) === title) return false;
  return (
    overlap(title, `${titleOf(step)} ${step.text} ${step.slide?.headline}`) < 0.25 ||
    steps.some((other) => overlap(title, titleOf(other)) >= overlap(title, titleOf(step)) + 0.5)
  );
}

test('every released step id opens a step of its lesson', () =>
  expect(
    RELEASED_STEPS.filter(({ lessonId, stepId }) => findStepIndex(findLesson(lessonId) ?? { steps: [] }, stepId) < 0),
  ).toEqual([]));

test('no released step id is reused for a different step, unless `SUCCESSORS` says where the old one went', () => {
  const suspects = RELEASED_STEPS.flatMap(({ revision, lessonId, stepId, title }) => {
    const lesson = findLesson(lessonId)!;
    const successors = findSuccessors(lesson, stepId, revision).map((index) => lesson.steps[index]!);
    const step = successors.find(({ id }) => id === stepId);
    return step && looksReused(lesson, step, title) ? [[`${lessonId}/${stepId}`, titleOf(step)]] : [];
  });
  expect(Object.fromEntries(suspects)).toEqual(REWRITTEN);
});

test('every revision before the current one has its steps and their titles on record', () => {
  expect(REVISIONS.length).toBeGreaterThanOrEqual(CONTENT_REVISION - 1);
  for (const revision of REVISIONS) {
    const titled = RELEASED_STEPS.filter((step) => step.revision <= revision);
    const listed = LESSONS.flatMap(({ id }) => releasedStepIds(id, revision).map((stepId) => `${id}/${stepId}`));
    const nameOf = ({ lessonId, stepId }: (typeof titled)[number]): string => `${lessonId}/${stepId}`;
    const added = titled.filter((step) => step.revision === revision && step.lessonId !== tour.id);
    expect(listed.filter((name) => !titled.some((step) => nameOf(step) === name))).toEqual([]);
    expect(added.map(nameOf).filter((name) => !listed.includes(name))).toEqual([]);
  }
});

test.runIf(REVISIONS.includes(CONTENT_REVISION))('changing the steps of a released revision needs a new one', () => {
  for (const { id, steps } of LESSONS)
    expect(
      steps.map((step) => step.id),
      `Raise CONTENT_REVISION to change ${id}`,
    ).toEqual(releasedStepIds(id, CONTENT_REVISION));
});

test('no id refers to two steps of a lesson', () => {
  for (const lesson of ALL_LESSONS) {
    const ids = lesson.steps.flatMap(({ id, formerIds = [] }) => [id, ...formerIds]);
    expect(ids, lesson.id).toEqual([...new Set(ids)]);
  }
});

// A completed lesson is stored as being at its first step. At any other step, it would look as if it had been restarted.
test.each(REVISIONS)('the first step of a lesson in revision %i still opens its first step', (revision) => {
  expect.hasAssertions();
  for (const lesson of ALL_LESSONS) {
    const [firstStepId] = releasedStepIds(lesson.id, revision);
    if (firstStepId) expect(findStepIndex(lesson, firstStepId), `${lesson.id}/${firstStepId}`).toBe(0);
  }
});
