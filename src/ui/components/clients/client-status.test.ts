import { expect, test } from 'vitest';
import type { ClientOperationState } from '../../store/index.ts';
import { serversAwaitedBy, clientStatusLine, describeClient, selectClient } from './client-status.ts';
import { scene } from '../../testing/scene.ts';

const [asking] = scene.clients;
const operation = (changes: Partial<ClientOperationState>): ClientOperationState => ({
  ...asking!,
  command: 'x=8',
  ...changes,
});

test.each([
  ['asks', 'asks S1 for x=8', 'Client, asks S1 for x=8, no answer yet.'],
  ['sentOn', 'sent on to S1', 'Client, sent on to S1 with x=8, no answer yet.'],
  ['tries', 'tries S1 now', 'Client, tries S1 with x=8, no answer yet.'],
  ['looks', 'looks for a leader', 'Client, looks for a leader that takes x=8.'],
  ['done', 'done: x=8', 'Client, knows that x=8 is done.'],
  ['unknown', 'unknown: x=8', 'Client, cannot know whether x=8 was done.'],
  ['gaveUp', 'gave up: x=8', 'Client, gave up, x=8 was not done.'],
] as const)('a client that %s says so', (state, line, name) => {
  const knows = operation({ state });
  expect(clientStatusLine(knows)[0]).toBe(line);
  expect(describeClient(knows)).toBe(name);
});

test('what it came to know last is told, of whichever operation that is', () => {
  const early = operation({ request: 1, state: 'unknown', since: 30 });
  const late = operation({ request: 2, state: 'done', since: 20 });
  expect(selectClient({ clients: [early, late] })).toBe(early);
  expect(selectClient({ clients: [] })).toBeUndefined();
});

test('it waits for those that it has asked and has not heard from', () => {
  const states = ['asks', 'sentOn', 'tries', 'looks', 'done', 'unknown', 'gaveUp'] as const;
  expect(serversAwaitedBy(states.map((state, i) => operation({ state, target: i + 1 })))).toEqual([1, 2, 3]);
  expect(serversAwaitedBy([operation({}), operation({})])).toEqual([1]);
});

test.each([
  [{ command: 'get x' }, 'C2, reads x at S1, no answer yet.'],
  [{ command: 'get x', state: 'done', result: '1' }, 'C2, reads x, gets 1.'],
  [{ command: 'get x', state: 'done', remark: 'noValue' }, 'C2, reads x: it has no value.'],
  [{ command: 'get x', state: 'unknown' }, 'C2, reads x, no answer.'],
  [{ registers: true }, 'C2, opens a session at S1, no answer yet.'],
  [{ state: 'repeats' }, 'C2, sends x=8 again to S1, no answer yet.'],
  [{ state: 'done', remark: 'repeated', result: '8' }, 'C2, done: x=8, stored answer 8.'],
  [{ state: 'unknown', remark: 'expired' }, 'C2, unknown: x=8, session expired.'],
] as const)('reads and sessions: %j', (changes, name) => {
  expect(describeClient(operation(changes), 'C2')).toBe(name);
});

test('the answer to an increment is shown, and a value that only looks like one is not taken for it', () => {
  expect(clientStatusLine(operation({ state: 'done', command: 'n+1', result: '2' }))[0]).toBe('n+1 gives 2');
  expect(clientStatusLine(operation({ state: 'done', command: 'x=n+1', result: 'n+1' }))[0]).toBe('done: x=n+1');
});
