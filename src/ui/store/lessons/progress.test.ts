import { expect, test } from 'vitest';
import { createAppStore } from '../app-store.ts';
import { FakeEnvironment, FakeStorage } from '../testing/environment.ts';
import { createProgressTracker } from './progress.ts';

// Two tabs of one browser: what is kept in one is there for the other.

function tab(store: FakeStorage | null) {
  const environment = new FakeEnvironment();
  environment.store = store;
  const appStore = createAppStore(environment);
  appStore.start();
  return { environment, progress: createProgressTracker(appStore), known: () => appStore.store.getState().progress };
}
const answer = (question: string) => ({ question, right: true, given: 'S1', misconception: '' });

test('nothing that either tab has kept is lost', () => {
  const store = new FakeStorage();
  const [one, two] = [tab(store), tab(store)];
  one.progress.setPlan('plan');
  one.progress.recordStep('first', 'end', true);
  one.progress.recordAnswer(answer('a'));
  two.progress.recordStep('second', 'middle', false);
  two.progress.recordAnswer(answer('b'));
  one.progress.recordStep('third', 'start', false);
  expect(two.progress.getResumeStep('third')).toBe('start');
  two.progress.recordStep('first', 'start', false);

  const kept = JSON.parse(store.getItem('raftarium.progress')!) as unknown;
  expect(kept).toMatchObject({
    plan: 'plan',
    lessons: {
      first: { step: 'start', done: true },
      second: { step: 'middle', done: false },
      third: { step: 'start', done: false },
    },
    answers: [{ question: 'a' }, { question: 'b' }],
  });
  expect(one.known()).not.toEqual(kept);
  one.environment.setHidden(false);
  expect(one.known()).toEqual(kept);
});

test('what was erased in one tab does not come back from the other', () => {
  const store = new FakeStorage();
  const [one, two] = [tab(store), tab(store)];
  one.progress.recordAnswer(answer('a'));
  two.progress.recordAnswer(answer('b'));
  one.progress.erase();
  two.progress.recordAnswer(answer('c'));
  expect(two.known().answers).toMatchObject([{ question: 'c' }]);
});

test('where storage fails the tab itself remembers, and keeps it as soon as it can', () => {
  const { progress, known, environment } = tab(null);
  progress.recordAnswer(answer('a'));
  progress.recordAnswer(answer('b'));
  expect(known().answers).toHaveLength(2);
  environment.store = new FakeStorage();
  tab(environment.store as FakeStorage).progress.recordAnswer(answer('c'));
  progress.recordAnswer(answer('d'));
  expect(known().answers.map(({ question }) => question)).toEqual(['c', 'a', 'b', 'd']);
});
