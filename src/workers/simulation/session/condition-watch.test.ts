import { afterEach, beforeEach, expect, test } from 'vitest';
import { defaultRun } from '../../../sim/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import { type TestClient, openTestClient, TEST_VIEWPORT } from '../testing/test-client.ts';

// A lesson can wait for the user to do something. Frames report whether its condition has become true since the watch
// began.

let client: TestClient;
beforeEach(() => (client = openTestClient()));
afterEach(() => client.close());

const advanceTo = (to: number) =>
  client.frame({ type: 'advance', to, budgetMs: 1e9, stopOnNonRoutineMessage: false, view: TEST_VIEWPORT });
const seek = (at: number) => client.frame({ type: 'seek', to: { kind: 'time', at }, view: TEST_VIEWPORT });
const command = (name: string, args = {}) => client.frame({ type: 'runCommand', name, args, view: TEST_VIEWPORT });
const watch = (name: string, args = {}) =>
  client.frame({ type: 'watchCondition', condition: { name, args }, view: TEST_VIEWPORT });

beforeEach(async () => {
  await client.frame({ type: 'openRun', run: defaultRun(1), at: 0 });
  await advanceTo(SECOND);
});

test('a condition is reported in the frame of the command that meets it, and in all later frames', async () => {
  await command('crash', { server: 3 });
  // Server 0 means any server.
  expect(await watch('serverCrashes', { server: 0 })).toMatchObject({ isWatchedConditionMet: false });
  expect(await advanceTo(1.1 * SECOND)).toMatchObject({ isWatchedConditionMet: false });
  expect(await command('crash', { server: 2 })).toMatchObject({ isWatchedConditionMet: true });
  expect(await advanceTo(2 * SECOND)).toMatchObject({ isWatchedConditionMet: true });
  expect(await watch('serverCrashes', { server: 0 })).toMatchObject({ isWatchedConditionMet: false });
});

test('a condition can become true during playback', async () => {
  await watch('leaderElected');
  const keyEvents = await client.value({
    type: 'getEvents',
    query: { filter: 'key', server: 0, before: Infinity, limit: 24 },
  });
  // Bit 1 is `EventMark.roleChange`: the newest role change is the election of the current leader.
  const { server } = keyEvents.rows.find(({ marks }) => (marks & 1) !== 0)!;
  expect(await command('crash', { server })).toMatchObject({ isWatchedConditionMet: false });
  expect(await advanceTo(3 * SECOND)).toMatchObject({ isWatchedConditionMet: true });
});

test('a new command in the past meets a condition, but replaying an earlier command does not', async () => {
  await command('crash', { server: 3 });
  await advanceTo(2 * SECOND);
  await watch('serverCrashes');
  expect(await seek(SECOND / 2)).toMatchObject({ isWatchedConditionMet: false });
  expect(await advanceTo(1.5 * SECOND)).toMatchObject({ isWatchedConditionMet: false });
  await seek(SECOND / 2);
  expect(await command('restart', { server: 3 })).toMatchObject({ isWatchedConditionMet: false });
  expect(await command('crash', { server: 4 })).toMatchObject({ isWatchedConditionMet: true, branch: 2 });
});

test('a condition can be met by a command that forks from a branch with a playback limit', async () => {
  const { events, now } = await seek(SECOND / 2);
  // `setPlaybackLimit` sets the moment past which a lesson allows no playback.
  await client.frame({ type: 'setPlaybackLimit', at: { events, now }, view: TEST_VIEWPORT });
  await watch('clientWrites');
  expect(await command('write', { op: 'set', key: 'x', value: '1', target: 0 })).toMatchObject({
    isWatchedConditionMet: true,
  });
});

test('an unknown condition is rejected, and nothing is reported without a condition', async () => {
  await watch('serverCrashes');
  const reply = await client.request({
    type: 'watchCondition',
    condition: { name: 'peace', args: {} },
    view: TEST_VIEWPORT,
  });
  expect(reply).toMatchObject({ error: { message: expect.stringMatching(/Unknown condition “peace”/) } });
  expect(await command('crash', { server: 3 })).toMatchObject({ isWatchedConditionMet: false });
  await client.frame({ type: 'watchCondition', condition: null, view: TEST_VIEWPORT });
  expect(await command('crash', { server: 4 })).toMatchObject({ isWatchedConditionMet: false });
});
