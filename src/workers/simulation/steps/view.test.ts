import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  crash,
  elect,
  isolate,
  LET_IT_RUN,
  manualRun,
  message,
  replicate,
  timeout,
  WRITE,
} from '#history/testing/steps.ts';
import type { UnparsedStep } from '#sim/steps/definitions.ts';
import { openTestClient, TEST_VIEWPORT, type TestClient } from '../testing/test-client.ts';

let client: TestClient;
let events = 0;
beforeEach(async () => {
  client = openTestClient();
  ({ events } = await client.frame({ type: 'openRun', run: manualRun(3, { noop: false }), at: 0 }));
});
afterEach(() => client.close());

/** Returns the messages of each scene. A leaving message starts at its sender, and a traveling one where it waited. */
async function scenesSince(since: number, preview?: UnparsedStep): Promise<readonly string[]> {
  const { scenes } = await client.value({ type: 'getStepView', since, preview });
  return scenes.map(({ messages }) =>
    messages
      .map(
        ({ kind, from, to, onBoard, status, progress }) =>
          `${kind} ${from}>${to} ${progress === 0 ? 'leaving' : (onBoard ?? status)}`,
      )
      .join(', '),
  );
}

/** Returns the scenes of the last of the steps. */
async function take(...steps: readonly UnparsedStep[]): Promise<readonly string[]> {
  let since = events;
  for (const step of steps) {
    since = events;
    ({ events } = await client.frame({ type: 'takeStep', step, minId: 1, view: TEST_VIEWPORT }));
  }
  return scenesSince(since);
}

const HEARTBEATS = 'heartbeat 1>2 waiting, heartbeat 1>3 waiting';

test('the requests of an election travel together, then the votes, and the heartbeats wait', async () =>
  expect(await take(elect(1))).toEqual([
    'requestVote 1>2 leaving, requestVote 1>3 leaving',
    'voteGranted 2>1 leaving, voteGranted 3>1 leaving',
    HEARTBEATS,
  ]));

test('a message that a step leaves alone stays in view, and a delayed one is marked', async () => {
  const bystander = 'appendEntries 1>3 delayed';
  expect(await take(elect(1), WRITE, { name: 'delay', args: { from: 1, to: 3 } }, replicate(2))).toEqual([
    `${bystander}, appendEntries 1>2 traveling`,
    `${bystander}, appendEntriesSuccess 2>1 leaving`,
    bystander,
  ]);
});

test('only a message that the user drops is shown being lost', async () => {
  const waiting = 'requestVote 1>3 waiting';
  expect(await take(timeout(1), { name: 'drop', args: { from: 1, to: 2 } })).toEqual([
    `${waiting}, requestVote 1>2 lost`,
    waiting,
  ]);
  expect(await take(crash(1))).toEqual(['']);
});

test('the page can name a waiting message by its id, but not one that is gone', async () => {
  await take(timeout(1));
  const { scenes } = await client.value({ type: 'getStepView', since: events });
  const args = { message: scenes[0]!.messages[1]!.id };
  expect(await take({ name: 'hold', args })).toEqual(['requestVote 1>2 waiting, requestVote 1>3 delayed']);
  expect((await take({ name: 'deliver', args })).at(-1)).toBe('requestVote 1>2 waiting, voteGranted 3>1 waiting');
  const again = await client.request({ type: 'takeStep', step: { name: 'drop', args }, minId: 1, view: TEST_VIEWPORT });
  expect(again.error?.message).toMatch(/^Only a message that is on its way/);
});

test('a move backward and a long jump are not animated, but a long step is', async () => {
  await take(elect(1));
  expect(await scenesSince(events + 1)).toEqual([HEARTBEATS]);
  const { length } = await take(WRITE, LET_IT_RUN);
  expect(length).toBeGreaterThan(1);
  expect(await scenesSince(0)).toHaveLength(1);
});

test('the list of steps is sent as the rows that are new since the last request', async () => {
  let knownVersion = 0;
  const change = async () => {
    const { version, keptCount, added } = await client.value({ type: 'getStepRows', knownVersion });
    knownVersion = version;
    return [keptCount, ...added.map(({ name }) => name)];
  };
  await take(elect(1), WRITE);
  expect([await change(), await change()]).toEqual([[0, 'elect', 'write'], [2]]);
  const reply = await client.value({ type: 'takeStep', step: crash(2), minId: 1, view: TEST_VIEWPORT });
  expect(reply.stepRows).toMatchObject({ version: ++knownVersion, keptCount: 2, added: [{ name: 'crash' }] });
  expect(reply.stepView.scenes).toMatchObject([{ servers: [{}, { status: 'down' }, {}] }]);
  expect(await change()).toEqual([3]);
  // The page has asked again before the last reply arrived.
  knownVersion--;
  expect(await change()).toEqual([0, 'elect', 'write', 'crash']);
  await client.frame({ type: 'openRun', run: manualRun(3), at: 0 });
  expect(await change()).toEqual([0]);
});

test('views and previews show their results without changing the run', async () => {
  await take(elect(1), WRITE, replicate(2));
  const rows = async () => (await client.value({ type: 'getStepRows', knownVersion: 0 })).added;
  const read = () => Promise.all([client.value({ type: 'getStateHash' }), rows()]);
  const before = await read();
  expect((await scenesSince(0)).length).toBeGreaterThan(1);
  expect(await scenesSince(0, timeout(3))).toEqual([expect.stringContaining('requestVote 3>2 waiting')]);
  const steps = [elect(2), elect(3), { name: 'campaign', args: { server: 3, via: [2] } }];
  expect(await client.value({ type: 'previewSteps', steps })).toMatchObject([
    { problem: '', election: { role: 'leader', term: 2 } },
    { problem: 'S3 can’t win. S1 and S2 don’t vote for it, because their own logs are more up-to-date.' },
    { denials: { 2: 'logNotUpToDate' } },
  ]);
  expect(await read()).toEqual(before);
});

test('a client is in the scene with its oldest request until it has all its results', async () => {
  async function waitingAfter(...steps: readonly UnparsedStep[]): Promise<readonly string[]> {
    await take(...steps);
    const { scenes } = await client.value({ type: 'getStepView', since: events });
    return scenes[0]!.waitingClients!.map((each) => `C${each.client} ${each.request} +${each.laterRequestCount}`);
  }
  const writeFrom = (id: number): UnparsedStep => ({ name: 'write', args: { client: id } });
  expect(await waitingAfter(elect(1), WRITE, replicate())).toEqual([]);
  const cutOff = { name: 'partition', args: { sides: [[1], [2, 3]] } };
  const read = { name: 'read', args: { client: 1 } };
  expect(await waitingAfter(cutOff, writeFrom(2), writeFrom(2), read)).toEqual(['C1 read x +0', 'C2 x=2 +1']);
  expect(await waitingAfter({ name: 'healAll', args: {} }, replicate())).toEqual([]);
});

const presentView = () => client.value({ type: 'getStepView', since: Infinity });

test('the view has the message that a step has delivered, and a request that its reply has replaced, if that mattered', async () => {
  const ended = async () =>
    (await presentView()).endedMessages.map(({ from, to, status, isReplaced }) => [from, to, status, isReplaced]);
  await take(timeout(1), timeout(3));
  expect(await ended()).toEqual([]);
  await take(message('deliver', 1, 2));
  expect(await ended()).toEqual([[1, 2, 'delivered', undefined]]);
  await take(message('deliver', 1, 3));
  expect(await ended()).toEqual([[1, 3, 'delivered', undefined]]);
  await take(timeout(1), timeout(3), timeout(3), message('deliver', 1, 3));
  expect(await ended()).toEqual([
    [1, 3, 'delivered', undefined],
    [3, 1, 'lost', true],
  ]);
});

test('the ballot has the candidates of an open election, and of one that the step has won', async () => {
  async function ballotAfter(...steps: readonly UnparsedStep[]): Promise<readonly string[]> {
    await take(...steps);
    const { decisions } = (await presentView()).scenes[0]!.tally;
    return decisions.flatMap((each) => ('candidate' in each ? `S${each.candidate} ${each.term} ${each.status}` : []));
  }
  expect(await ballotAfter()).toEqual([]);
  expect(await ballotAfter(timeout(1), timeout(3))).toEqual(['S1 1 open', 'S3 1 open']);
  expect(await ballotAfter(message('deliver', 1, 2), message('deliver', 2, 1))).toEqual(['S1 1 won', 'S3 1 open']);
  expect(await ballotAfter(WRITE)).toEqual([]);
  // An isolated server's higher term doesn't hide the election of the others.
  expect(await ballotAfter(isolate(3), timeout(3), timeout(3))).toEqual(['S3 3 open']);
  expect(await ballotAfter(timeout(2))).toEqual(['S2 2 open', 'S3 2 abandoned']);
});

test('two requests for the next step take two different steps, each as the view has named it', async () => {
  await take(timeout(1));
  const named = (await presentView()).next!.title;
  const takeNext = () => client.value({ type: 'takeNextStep', minId: 1, view: TEST_VIEWPORT });
  const [first, second] = await Promise.all([takeNext(), takeNext()]);
  expect([first, second].map(({ stepRows }) => stepRows.added[0]!.title)).toEqual([named, first.stepView.next!.title]);
  expect(named).not.toBe(first.stepView.next!.title);
});
