import { expect, test } from 'vitest';
import { findLeader, type TestStore, startTestStore } from '../testing/test-store.ts';

const write = { op: 'set', key: 'x', value: '1' } as const;
const noticeTexts = ({ state }: TestStore) => state().notices.map(({ text }) => text);

async function startWithLeader(): Promise<{ testStore: TestStore; leader: number }> {
  const testStore = await startTestStore();
  testStore.actions.setSpeed(1);
  testStore.actions.play();
  await testStore.advanceUntil((state) => findLeader(state) !== null);
  return { testStore, leader: findLeader(testStore.state())!.id };
}

test('a write sent to a follower is redirected to the leader, with one notice', async () => {
  const { testStore, leader } = await startWithLeader();
  const follower = (leader % 5) + 1;
  expect(await testStore.actions.command('write', { ...write, target: follower })).toBe('');
  await testStore.advanceUntil(({ clientOperations }) => clientOperations.at(-1)?.outcome === 'done');
  expect(noticeTexts(testStore)).toEqual([
    `S${follower} did not accept the write, so the client is trying S${leader}.`,
  ]);
});

test('a write sent to the leader shows no notice', async () => {
  const { testStore, leader } = await startWithLeader();
  await testStore.actions.command('write', { ...write, target: leader });
  await testStore.advanceUntil(({ clientOperations }) => clientOperations.at(-1)?.outcome === 'done');
  expect(noticeTexts(testStore)).toEqual([]);
});
