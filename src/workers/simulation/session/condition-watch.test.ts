import { afterEach, beforeEach, expect, test } from 'vitest';
import { defaultRun } from '../../../sim/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import { type TestClient, openTestClient, TEST_VIEWPORT } from '../testing/test-client.ts';

// A lesson waits for what the reader does: frames say when it has come true since, whatever led to the present.

let client: TestClient;
beforeEach(() => (client = openTestClient()));
afterEach(() => client.close());

const until = (to: number) =>
  client.frame({ type: 'advance', to, budgetMs: 1e9, stopOnKey: false, view: TEST_VIEWPORT });
const seek = (at: number) => client.frame({ type: 'seek', to: { kind: 'time', at }, view: TEST_VIEWPORT });
const command = (name: string, args = {}) => client.frame({ type: 'runCommand', name, args, view: TEST_VIEWPORT });
const watch = (name: string, args = {}) =>
  client.frame({ type: 'watchCondition', condition: { name, args }, view: TEST_VIEWPORT });

beforeEach(async () => {
  await client.frame({ type: 'openRun', run: defaultRun(1), at: 0 });
  await until(SECOND);
});

test('an act, in the frame that shows it, and from then on', async () => {
  await command('crash', { server: 3 });
  expect(await watch('serverCrashes', { server: 0 })).toMatchObject({ conditionMet: false });
  expect(await until(1.1 * SECOND)).toMatchObject({ conditionMet: false });
  expect(await command('crash', { server: 2 })).toMatchObject({ conditionMet: true });
  expect(await until(2 * SECOND)).toMatchObject({ conditionMet: true });
  expect(await watch('serverCrashes', { server: 0 })).toMatchObject({ conditionMet: false });
});

test('a condition that needs more than an act, while it plays', async () => {
  await watch('leaderElected');
  const leader = await client.value({
    type: 'getEvents',
    query: { filter: 'key', server: 0, before: Infinity, limit: 24 },
  });
  const { server } = leader.rows.find(({ marks }) => (marks & 1) !== 0)!;
  expect(await command('crash', { server })).toMatchObject({ conditionMet: false });
  expect(await until(3 * SECOND)).toMatchObject({ conditionMet: true });
});

test('an act in the past counts, what was done there before it does not', async () => {
  await command('crash', { server: 3 });
  await until(2 * SECOND);
  await watch('serverCrashes');
  expect(await seek(SECOND / 2)).toMatchObject({ conditionMet: false });
  expect(await until(1.5 * SECOND)).toMatchObject({ conditionMet: false });
  await seek(SECOND / 2);
  expect(await command('restart', { server: 3 })).toMatchObject({ conditionMet: false });
  expect(await command('crash', { server: 4 })).toMatchObject({ conditionMet: true, branch: 2 });
});

test('also under a hold, and in a branch that parts from it', async () => {
  const { events, now } = await seek(SECOND / 2);
  await client.frame({ type: 'setHold', at: { events, now }, view: TEST_VIEWPORT });
  await watch('clientWrites');
  expect(await command('write', { op: 'set', key: 'x', value: '1', target: 0 })).toMatchObject({ conditionMet: true });
});

test('what is no condition is told, and with none nothing comes', async () => {
  await watch('serverCrashes');
  const answer = await client.request({
    type: 'watchCondition',
    condition: { name: 'peace', args: {} },
    view: TEST_VIEWPORT,
  });
  expect(answer).toMatchObject({ error: { message: expect.stringMatching(/Unknown condition “peace”/) } });
  expect(await command('crash', { server: 3 })).toMatchObject({ conditionMet: false });
  await client.frame({ type: 'watchCondition', condition: null, view: TEST_VIEWPORT });
  expect(await command('crash', { server: 4 })).toMatchObject({ conditionMet: false });
});
