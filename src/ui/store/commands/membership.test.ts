import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../sim/util/time.ts';
import { findLeader, type TestStore, startTestStore } from '../testing/test-store.ts';
import { FakeStorage, flushPromises } from '../testing/environment.ts';

// A cluster that grows while it runs: before a server was added there is nothing of it, whatever one looked at.

/** Five servers; S6 is added after a second, and selected when it has become a member. */
async function grown(prepare: Parameters<typeof startTestStore>[0] = () => {}): Promise<TestStore> {
  const scene = await startTestStore(prepare);
  const { actions, environment, until, state } = scene;
  actions.setSpeed(1);
  actions.play();
  await until((now) => now.clock >= SECOND && findLeader(now) !== null);
  expect(await actions.command('addServer', {})).toBe('');
  await until(({ members }) => members.now.voters.includes(6));
  await environment.pass(200);
  actions.pause();
  await flushPromises();
  actions.select({ kind: 'server', server: 6 });
  await flushPromises();
  expect(state()).toMatchObject({ size: 6, undoLabel: 'Undo add a server' });
  return scene;
}

describe('a server that was added', () => {
  test('is not there before, nor selected, nor looked through; forward again it is there', async () => {
    const { state, actions } = await grown();
    actions.setViewAs(6);
    actions.goToStart();
    await flushPromises();
    expect(state()).toMatchObject({ size: 5, selection: { kind: 'none' }, viewAs: 0 });
    expect(state().servers).toHaveLength(6);
    actions.goToEnd();
    await flushPromises();
    expect(state()).toMatchObject({ size: 6, selection: { kind: 'none' } });
    expect(state().servers[6]!.lastIndex).toBeGreaterThan(0);
  });

  test.each([
    { kind: 'entry', server: 6, index: 1, term: 1 },
    { kind: 'link', from: 1, to: 6 },
  ] as const)('nor is anything of it: %j', async (selection) => {
    const { state, actions } = await grown();
    actions.select(selection);
    actions.goToStart();
    await flushPromises();
    expect(state().selection).toEqual({ kind: 'none' });
  });

  test('goes with undo, and comes back with redo', async () => {
    const { state, actions } = await grown();
    actions.undo();
    await flushPromises();
    expect(state()).toMatchObject({ size: 5, selection: { kind: 'none' } });
    actions.redo();
    await flushPromises();
    expect(state().size).toBe(6);
  });

  test('stands in one of two futures that are compared', async () => {
    const { state, actions, environment } = await grown();
    actions.seek(SECOND / 2);
    await flushPromises();
    await actions.command('crash', { server: 1 });
    actions.play();
    await environment.pass(3000);
    actions.pause();
    await flushPromises();
    actions.compareWith(1);
    await flushPromises();
    expect(state()).toMatchObject({ branch: 2, size: 5, comparedBranch: 1 });
    const { differences } = (await actions.fetchBranchComparison(1))!;
    expect(differences).toContainEqual({ what: 'members', servers: [], a: 'S1–5', b: 'S1–6' });
    expect(differences).toContainEqual({ what: 'status', servers: [6], a: 'not added', b: 'up' });
    actions.showBranch(1);
    await flushPromises();
    expect(state().branch).toBe(1);
    expect(await actions.fetchBranchComparison(2)).toMatchObject({ a: 1, b: 2 });
  });

  test('is there again where one left off; another run begins as small as this one did', async () => {
    const storage = new FakeStorage();
    const first = await grown((environment) => (environment.store = storage));
    first.environment.leave();
    const { state, actions, until } = await startTestStore((environment) => (environment.store = storage));
    actions.continuePreviousRun();
    await until(({ size }) => size === 6);
    expect(state()).toMatchObject({ size: 6, clock: first.state().clock });
    expect(state().members).toEqual(first.state().members);
    actions.newSeed();
    await until(({ size }) => size === 5);
    expect(state().run).toMatchObject({ options: { servers: 5 }, commands: [] });
  });
});
