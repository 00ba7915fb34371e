/** @module-tag slow */
import { beforeAll, expect, test } from 'vitest';
import { sampleOf } from '#dev/testing/cases.ts';
import type { CommandCall } from '#sim/index.ts';
import { createOpeningRun } from '#sim/opening.ts';
import { exported } from '../testing/exported.ts';
import { eventually } from '../testing/eventually.ts';
import { startTestStore, type TestStore } from '../testing/test-store.ts';
import { OPENING_END } from './chapters.ts';

const SCRIPT = createOpeningRun().commands;
const startFirstVisit = () => startTestStore((environment) => (environment.hasVisited = false));

/** The simulated time at each second of the untouched opening. */
const times: number[] = [];
beforeAll(async () => {
  const { state, environment } = await startFirstVisit();
  do {
    await environment.advance(1000);
    times.push(state().currentTime);
  } while (times.at(-1)! < OPENING_END);
});

async function open(hash: string): Promise<TestStore> {
  const store = await startTestStore((environment) => (environment.hash = hash));
  await eventually(() => expect(store.state().isOpeningStory).toBe(false));
  return store;
}

// S3 and S5 are on the same side of the partition, so their link can always be cut.
test.each<[string, CommandCall, string, number]>([
  ['a crash', ['crash', { server: 1 }], 'Undo crash S1', 0],
  ['a write', ['write', { op: 'set', key: 'y', value: '9' }], 'Undo write', 2],
  ['a cut', ['cut', { a: 3, b: 5 }], 'Undo “Cut the link between S3 and S5”', 4],
])('the user can take over with %s at every second of the opening', async (_, call, undoLabel, offset) => {
  expect(times.length).toBeGreaterThan(40);
  for (const time of sampleOf(times, { offset })) {
    const { state, actions, environment, session } = await startFirstVisit();
    actions.seek(time);
    await environment.nextFrame();
    actions.play();
    await environment.nextFrame();
    expect(await (actions.command as (...args: CommandCall) => Promise<string>)(...call)).toBe('');
    const { at } = state().run!.commands.at(-1)!;
    actions.setSpeed(20);
    await environment.advance(150);
    actions.pause();
    await actions.flushUrl();
    const played = SCRIPT.filter((command) => command.at <= at);
    const { run, branches, currentTime } = state();
    expect(currentTime).toBeGreaterThan(OPENING_END);
    expect(run!.commands, `at ${time}`).toEqual([...played, expect.objectContaining({ name: call[0] })]);
    expect([branches.length, state().isWelcomeOpen, state().undoLabel]).toEqual([1, false, undoLabel]);

    const reloaded = await open(environment.hash);
    const stateHashOf = async (of: typeof session) => (await of.request({ type: 'getStateHash' }))!.value;
    expect([reloaded.state().run, await stateHashOf(reloaded.session)]).toEqual([run, await stateHashOf(session)]);
    expect(reloaded.state().undoLabel).toBe(undoLabel);
    expect((await open((await exported(actions.fetchLink('start'))).hash)).state().run).toEqual(run);

    actions.undo();
    await eventually(() => expect([state().run!.commands, state().undoLabel]).toEqual([played, '']));
  }
});
