/** @module-tag slow */
import { expect, test } from 'vitest';
import { createAppStore } from './app-store.ts';
import { FakeEnvironment } from './testing/environment.ts';

test('actions keep their order while their code loads, and are synchronous afterward', async () => {
  const { actions, store } = createAppStore(new FakeEnvironment());
  void actions.saveDraft('first');
  void actions.saveDraft('second');
  expect(await actions.fetchDraft()).toBe('second');

  actions.openQuizItem('q01', 0);
  expect(store.getState().page).toBe('quiz');
});

test('a deferred action is the same function before and after its code has loaded', async () => {
  const { actions, loadDeferredSlices } = createAppStore(new FakeEnvironment());
  const { leaveLesson } = actions;
  await loadDeferredSlices();
  expect(actions.leaveLesson).toBe(leaveLesson);
});
