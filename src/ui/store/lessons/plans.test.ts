import { expect, test } from 'vitest';
import { PLAYLISTS } from '../../../content/lessons/index.ts';
import { startTestStore } from '../testing/test-store.ts';
import { FakeStorage } from '../testing/environment.ts';

// Tests that a lesson plan stays active on this device until it ends or an unrelated lesson is opened.

const [plan] = PLAYLISTS;
const [first, second] = plan!.lessons;
const last = plan!.lessons.at(-1)!;

test('a plan stays active across its lessons and a reload, and ends when an unrelated lesson is opened', async () => {
  const store = new FakeStorage();
  const { actions, state } = await startTestStore((environment) => void (environment.store = store));
  await actions.openLesson(first!, '', plan!.id);
  await actions.openLesson(second!);
  expect(state().progress.plan).toBe(plan!.id);

  const again = await startTestStore((environment) => void (environment.store = store));
  await again.actions.fetchSyllabus();
  expect(again.state().progress.plan).toBe(plan!.id);
  await again.actions.openLesson('an-ordered-log');
  expect(again.state().progress.plan).toBeUndefined();
  expect(again.state().progress.lessons[first!]).toBeDefined();
});

test('opening a lesson does not activate a plan that was never started', async () => {
  const { actions, state } = await startTestStore();
  await actions.openLesson(last);
  expect(state().progress.plan).toBeUndefined();
});
