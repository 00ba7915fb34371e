import { expect, test } from 'vitest';
import { LESSON_PLANS } from '../../../content/lessons/index.ts';
import { startTestStore } from '../testing/test-store.ts';
import { FakeStorage } from '../testing/environment.ts';

// Tests that a lesson plan stays active on this device until it ends or an unrelated lesson is opened.

const [plan] = LESSON_PLANS;
const [firstLesson, secondLesson] = plan!.lessonIds;
const lastLesson = plan!.lessonIds.at(-1)!;

test('a plan stays active across its lessons and a reload, and ends when an unrelated lesson is opened', async () => {
  const store = new FakeStorage();
  const { actions, state } = await startTestStore((environment) => void (environment.localStorage = store));
  // The empty string means that no particular step is requested.
  await actions.openLesson(firstLesson!, '', plan!.id);
  await actions.openLesson(secondLesson!);
  expect(state().progress.plan).toBe(plan!.id);

  const secondVisit = await startTestStore((environment) => void (environment.localStorage = store));
  await secondVisit.actions.fetchSyllabus();
  expect(secondVisit.state().progress.plan).toBe(plan!.id);
  await secondVisit.actions.openLesson('an-ordered-log');
  expect(secondVisit.state().progress.plan).toBeUndefined();
  expect(secondVisit.state().progress.lessons[firstLesson!]).toBeDefined();
});

test('opening a lesson does not activate a plan that was never started', async () => {
  const { actions, state } = await startTestStore();
  await actions.openLesson(lastLesson);
  expect(state().progress.plan).toBeUndefined();
});
