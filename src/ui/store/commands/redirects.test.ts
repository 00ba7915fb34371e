import { expect, test } from 'vitest';
import { findLeader, type TestStore, startTestStore } from '../testing/test-store.ts';

const write = { op: 'set', key: 'x', value: '1' } as const;
const said = ({ state }: TestStore) => state().notices.map(({ text }) => text);

async function led(): Promise<{ scene: TestStore; leader: number }> {
  const scene = await startTestStore();
  scene.actions.setSpeed(1);
  scene.actions.play();
  await scene.until((state) => findLeader(state) !== null);
  return { scene, leader: findLeader(scene.state())!.id };
}

test('a write that its server does not take is followed to the leader, and that is told once', async () => {
  const { scene, leader } = await led();
  const follower = (leader % 5) + 1;
  expect(await scene.actions.command('write', { ...write, target: follower })).toBe('');
  await scene.until(({ clients }) => clients.at(-1)?.outcome === 'done');
  expect(said(scene)).toEqual([`S${follower} did not accept the write, so the client is trying S${leader}.`]);
});

test('of one that goes to the leader nothing is told', async () => {
  const { scene, leader } = await led();
  await scene.actions.command('write', { ...write, target: leader });
  await scene.until(({ clients }) => clients.at(-1)?.outcome === 'done');
  expect(said(scene)).toEqual([]);
});
