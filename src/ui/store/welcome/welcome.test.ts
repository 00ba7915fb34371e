import { expect, test } from 'vitest';
import { DEMO_WRITES } from '../run/demo-run.ts';
import { FakeStorage } from '../testing/environment.ts';
import { findLeader, startTestStore } from '../testing/test-store.ts';
import { eventually } from '../testing/eventually.ts';

const startFirstVisit = (storage = new FakeStorage()) =>
  startTestStore((environment) => {
    environment.hasVisited = false;
    environment.localStorage = storage;
  });

test('the demo opens with a leader and committed writes, and replicates the others without a branch or a URL', async () => {
  const { state, actions, advanceUntil, environment } = await startFirstVisit();
  expect(state()).toMatchObject({ isWelcomeOpen: true, playing: true });
  // The leader's no-op comes before the writes.
  expect(findLeader(state())).toMatchObject({ commitIndex: 3 });
  await advanceUntil((current) => findLeader(current)?.commitIndex === DEMO_WRITES.length + 1);
  actions.pause();
  await environment.advance(1000);
  expect(state().run!.commands).toHaveLength(DEMO_WRITES.length);
  expect(state().branches).toHaveLength(1);
  expect([state().isWelcomeOpen, environment.hash]).toEqual([true, '']);
});

test('announces the headline while the demo plays, and events once the welcome is closed', async () => {
  const { state, actions, advanceUntil } = await startFirstVisit();
  await advanceUntil(({ announcements }) => announcements.polite !== '');
  expect(state().announcements.polite).toMatch(/^S\d is the leader of term 1\. .*[Ee]ntry 4/);
  actions.pause();
  await actions.command('crash', { server: 2 });
  await eventually(() => expect(state().announcements.polite).toMatch(/You crash S2/));
});

test('the user’s first command closes the welcome and ends the demo, and only that command counts as their work', async () => {
  const storage = new FakeStorage();
  const { state, actions, environment } = await startFirstVisit(storage);
  await environment.advance(500);
  await actions.command('crash', { server: 2 });
  await environment.advance(10_000);
  expect([state().isWelcomeOpen, environment.hasVisited]).toEqual([false, true]);
  expect(state().run!.commands.at(-1)!.name).toBe('crash');
  expect(state().branches).toHaveLength(1);
  environment.closePage();

  const secondVisit = await startTestStore((next) => (next.localStorage = storage));
  expect(secondVisit.state().previousRun).toMatchObject({ commandCount: 1 });
  expect(secondVisit.state().run!.commands).toEqual([]);
});

test('replaying the demo from its start sends no write into the past', async () => {
  const { state, actions, environment } = await startFirstVisit();
  actions.goToStart();
  await environment.advance(100);
  actions.play();
  await environment.advance(3000);
  expect(state().branches).toHaveLength(1);
});

test('Undo reverts the user’s write but not the demo’s, even if the demo would have sent the same write', async () => {
  const { state, actions, environment } = await startFirstVisit();
  actions.pause();
  actions.closeWelcome();
  expect(state().undoLabel).toBe('');
  await actions.command('write', DEMO_WRITES[2]);
  expect(state().undoLabel).toBe('Undo write');
  for (let presses = 0; presses < 2; presses++) {
    actions.undo();
    await environment.advance(100);
    expect([state().run!.commands.length, state().undoLabel]).toEqual([2, '']);
  }
});

test('an embed has no welcome', async () => {
  const { state } = await startTestStore((environment) => {
    environment.hasVisited = false;
    environment.isEmbedded = true;
  });
  expect(state()).toMatchObject({ isWelcomeOpen: false, currentTime: 0 });
});

test('the first cluster can’t be undone, because the demo was not the user’s, but the second can', async () => {
  const { state, actions } = await startFirstVisit();
  await actions.startSteps();
  expect(state().undoLabel).toBe('');
  await actions.startSteps();
  expect(state().undoLabel).toBe('Undo new cluster');
});
