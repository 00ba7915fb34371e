import { expect, onTestFinished, test } from 'vitest';
import { checkLinearizability } from '../../../history/linearizability-check/verdict.ts';
import { momentAfter } from '../../../history/index.ts';
import { EventMark } from '../../../sim/index.ts';
import { scriptedHistory, readAtOldLeader, set } from '../../../history/testing/scripted-runs.ts';
import type { Frame } from '../frame/types.ts';
import { type TestClient, openTestClient, TEST_VIEWPORT as view } from '../testing/test-client.ts';

const stale = scriptedHistory(readAtOldLeader('leader'));
checkLinearizability(stale);
const violation = momentAfter(stale, stale.conflict!.event);
const justBefore = momentAfter(stale, violation.events - 2);
const LATER = 2_000_000;

async function opened(at: number): Promise<TestClient> {
  const client = openTestClient();
  onTestFinished(client.close);
  expect((await client.frame({ type: 'openRun', run: stale.end.run, at })).verdict).toEqual({
    kind: 'checking',
    clients: 2,
  });
  await client.value({ type: 'startLinearizabilityCheck' });
  return client;
}
const play = (client: TestClient): Promise<Frame> =>
  client.frame({ type: 'advance', to: LATER, budgetMs: 1000, stopOnKey: false, view });

test('playback stops at the first non-linearizable response each time it passes that response', async () => {
  const client = await opened(0);
  expect(await play(client)).toMatchObject({
    ...violation,
    end: violation,
    hasNewViolation: true,
    verdict: { kind: 'notLinearizable' },
  });
  expect(await play(client)).toMatchObject({ now: LATER, hasNewViolation: false, verdict: null });
  const back = await client.frame({ type: 'seek', to: { kind: 'moment', moment: justBefore }, view });
  expect(back.verdict?.kind).toBe('linearizable');
  expect(await play(client)).toMatchObject({ ...violation, end: { now: LATER }, hasNewViolation: true });
});

test('a held branch does not reveal a violation after the hold', async () => {
  const client = await opened(LATER);
  expect((await client.frame({ type: 'setHold', at: justBefore, view })).verdict?.kind).toBe('linearizable');
  const waiting = [{ op: 'get', outcome: 'pending', value: null }];
  expect(await client.value({ type: 'getLinearizationTail' })).toMatchObject({
    length: 2,
    waiting,
    nextViolation: null,
  });
  const range = { from: justBefore.now, to: LATER };
  expect(await client.value({ type: 'getOperationBars', range, clients: [1] })).toMatchObject({
    bars: waiting,
  });
  await client.frame({ type: 'setHold', at: null, view });
  expect(await client.value({ type: 'getLinearizationTail' })).toMatchObject({ nextViolation: violation.events - 1 });
});

test('a replay with ReadIndex has its own verdict and a different client result', async () => {
  const client = await opened(violation.now);
  expect((await client.frame({ type: 'replayWith', on: 'readIndex', view })).verdict?.kind).toBe('linearizable');
  const compared = await client.value({ type: 'compareBranches', with: 1 });
  expect(compared?.differences.find(({ what }) => what === 'answers')).toMatchObject({
    a: 'C1 get x: pending',
    b: 'C1 get x: 1',
  });
  expect((await client.frame({ type: 'undo', view })).verdict?.kind).toBe('notLinearizable');
});

test('a failed search keeps a violation that it has passed', async () => {
  const client = await opened(0);
  const goal = { kind: 'marks', marks: EventMark.truncate } as const;
  const frame = await client.frame({
    type: 'findEvent',
    goal,
    direction: 1,
    begins: true,
    until: LATER,
    budgetMs: 1000,
    view,
  });
  expect(frame).toMatchObject({ search: { found: false, over: true }, verdict: { kind: 'notLinearizable' } });
});

test('a run with a single writing client stays unchecked even after the checker has loaded', async () => {
  const client = await opened(0);
  const frame = await client.frame({ type: 'openRun', run: scriptedHistory([set('1', 1)]).end.run, at: LATER });
  expect(frame.verdict).toEqual({ kind: 'unchecked', clients: 0 });
});
