import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { defaultRun } from '../../../sim/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import type { SimulationRequest } from '../protocol.ts';
import { createSimulationService } from '../service.ts';
import { type TestClient, openTestClient, TEST_VIEWPORT } from '../testing/test-client.ts';

// What is asked about the present and the past of a run. The answers' contents are the simulator's own tests' business.

let client: TestClient;
beforeEach(() => (client = openTestClient()));
afterEach(() => client.close());

const open = (clock: 'auto' | 'manual' = 'auto') =>
  client.frame({ type: 'openRun', run: { ...defaultRun(1), clock }, at: 0 });
const until = (to: number) =>
  client.frame({ type: 'advance', to, budgetMs: 1e9, stopOnKey: false, view: TEST_VIEWPORT });
const runUntil = (name: string, args = {}, limit = 60 * SECOND, budgetMs = 1e9) =>
  client.request({ type: 'runUntil', name, args, begins: true, until: limit, budgetMs, view: TEST_VIEWPORT });

describe('the methods that are loaded on demand', () => {
  test('do not hold up later requests while their chunk loads', async () => {
    const handle = createSimulationService(() => 0);
    await handle({ type: 'openRun', run: defaultRun(1), at: 0 });
    const replied: string[] = [];
    const send = async (request: SimulationRequest) =>
      replied.push((await handle(request)).error?.kind ?? request.type);
    await Promise.all([send({ type: 'getRuleCounts' }), send({ type: 'step', view: TEST_VIEWPORT })]);
    expect(replied).toEqual(['step', 'getRuleCounts']);
  });

  test('report an exception as a crash only if it may have damaged the run', async () => {
    await open();
    const query = await client.request({ type: 'getRuleFirings', query: null as never });
    expect(query.error?.kind).toBe('badRequest');
    const move = await client.request({
      type: 'addBranch',
      name: '',
      commands: null as never,
      end: null as never,
      view: TEST_VIEWPORT,
    });
    expect(move.error?.kind).toBe('crashed');
  });

  test('why: a chain that ends at the event, and answers to the other questions', async () => {
    await open();
    const { events } = await until(SECOND);
    const explanation = await client.value({ type: 'explain', question: { about: 'event', event: events - 1 } });
    expect(explanation.causes.at(-1)).toMatchObject({ by: 'self', row: { id: events - 1 } });
    for (const question of [
      { about: 'leader' },
      { about: 'role', server: 1 },
      { about: 'entry', server: 1, index: 1, term: 1 },
      { about: 'message', message: 1 },
    ] as const)
      expect((await client.value({ type: 'explain', question })).query).toEqual(question);
  });

  test('an event with its server before and after it', async () => {
    await open();
    const found = await runUntil('leaderElected');
    const id = found.value!.events - 1;
    const detail = await client.value({ type: 'getEventDetail', event: id });
    expect(detail).toMatchObject({ row: { id }, before: { role: 'candidate' }, after: { role: 'leader' } });
    expect(detail!.logAfter.length).toBe(detail!.logBefore.length + 1);
    expect(detail!.timerAfter).toBe(Infinity);
    expect(detail!.timerBefore).toBeGreaterThan(0);
    expect(await client.value({ type: 'getEventDetail', event: 1e9 })).toBeNull();
  });

  test('rules, their firings, what a server knows, what can happen next', async () => {
    await open();
    await until(SECOND);
    const counts = await client.value({ type: 'getRuleCounts' });
    const granted = counts.find(({ rule }) => rule === 'RV-3')!;
    expect(granted.acted).toBeGreaterThan(0);
    const query = { rule: 'RV-3', verdict: 'acted', before: Infinity, limit: 1000 } as const;
    const rows = await client.value({ type: 'getRuleFirings', query });
    expect(rows).toHaveLength(Math.min(granted.acted, 24));
    expect((await client.value({ type: 'getServerKnowledge', server: 2 })).others).toHaveLength(4);
    expect((await client.value({ type: 'getNextEventChoices' })).length).toBeGreaterThan(0);
  });

  test('two branches beside each other, nothing for one that is none', async () => {
    await open();
    await until(2 * SECOND);
    await client.frame({ type: 'seek', to: { kind: 'time', at: SECOND }, view: TEST_VIEWPORT });
    await client.frame({ type: 'runCommand', name: 'crash', args: { server: 3 }, view: TEST_VIEWPORT });
    const comparison = await client.value({ type: 'compareBranches', with: 1 });
    expect(comparison).toMatchObject({ a: 2, b: 1, at: SECOND, divergesAt: SECOND });
    expect(comparison!.differences).toContainEqual({ what: 'status', servers: [3], a: 'down', b: 'up' });
    expect(await client.value({ type: 'compareBranches', with: 9 })).toBeNull();
  });

  test('the dice of the manual clock fall the same way at the same moment', async () => {
    await open('manual');
    const throwDice = () => client.frame({ type: 'takeRandomChoice', view: TEST_VIEWPORT });
    const first = await throwDice();
    expect(first.commands?.added).toHaveLength(1);
    await client.frame({ type: 'undo', view: TEST_VIEWPORT });
    expect((await throwDice()).commands?.added).toEqual(first.commands?.added);
  });
});

describe('running until a condition holds', () => {
  test('stops right after the event, and the next time looks at events to come', async () => {
    await open();
    const first = await runUntil('leaderElected');
    expect(first.value!.search).toEqual({ found: true, over: true });
    const second = await runUntil('leaderElected', {}, 5 * SECOND);
    expect(second).toMatchObject({ value: { search: { found: false, over: true } } });
  });

  test('goes through what is known first', async () => {
    await open();
    const first = await runUntil('leaderElected');
    await until(5 * SECOND);
    await client.frame({ type: 'seek', to: { kind: 'start' }, view: TEST_VIEWPORT });
    const again = await runUntil('leaderElected');
    expect(again.value!.events).toBe(first.value!.events);
    expect(again.value!.end.now).toBe(5 * SECOND);
  });

  test('an unknown condition, or one with wrong values, is refused with a sentence', async () => {
    await open();
    for (const answer of [await runUntil('theCowsComeHome'), await runUntil('leaderElected', { server: 77 })]) {
      expect(answer).toMatchObject({ error: { kind: 'badRequest', message: expect.stringMatching(/\.$/) } });
    }
  });

  test('a rule that is broken for the test is found by its violation, and the chain leads to the step', async () => {
    const handle = createSimulationService(() => 0, { unsafe: ['forgetsVote'] });
    await handle({ type: 'openRun', run: twoVotes(), at: 0 });
    const search = {
      name: 'violation',
      args: {},
      until: 20 * SECOND,
      begins: true,
      budgetMs: 1e9,
      view: TEST_VIEWPORT,
    };
    const answer = await handle({ type: 'runUntil', ...search });
    expect(answer.value!.search).toEqual({ found: true, over: true });
    expect(answer.value!.violations).toMatchObject([{ check: 'electionSafety', servers: [1, 3], term: 1 }]);
    const question = { about: 'event', event: answer.value!.events - 1 } as const;
    const why = await handle({ type: 'explain', question });
    const votes = why.value!.causes.filter(({ row }) =>
      row.happenings.some((happening) => happening.what === 'votes' && happening.term === 1 && row.server === 2),
    );
    expect(votes.length).toBeGreaterThan(0);
  });
});

describe('a rule that is off', () => {
  const unsafeRun = () => {
    const run = twoVotes();
    return { ...run, options: { ...run.options, unsafe: ['forgetsVote'] } };
  };

  test('is told with the first frame, and again when it is switched', async () => {
    const opened = await client.frame({ type: 'openRun', run: unsafeRun(), at: 0 });
    expect(opened.unsafe).toEqual(['forgetsVote']);
    expect((await until(SECOND)).unsafe).toBeNull();
    const args = { rule: 'forgetsVote', state: 'on' };
    expect((await client.frame({ type: 'runCommand', name: 'setRule', args, view: TEST_VIEWPORT })).unsafe).toEqual([]);
    await client.frame({ type: 'undo', view: TEST_VIEWPORT });
    const back = await client.frame({ type: 'seek', to: { kind: 'end' }, view: TEST_VIEWPORT });
    expect(back.unsafe ?? ['forgetsVote']).toEqual(['forgetsVote']);
  });

  test('is switched on in a branch with the same acts, at the same time', async () => {
    await client.frame({ type: 'openRun', run: unsafeRun(), at: 0 });
    const before = await until(SECOND);
    const replayed = await client.frame({ type: 'replayWith', on: 'forgetsVote', view: TEST_VIEWPORT });
    expect(replayed).toMatchObject({ keyframe: true, branch: 2, unsafe: [], violations: [], now: before.now });
    expect(replayed.epoch).toBe(before.epoch + 1);
    expect(replayed.branches).toMatchObject([{ id: 1 }, { id: 2, parent: 1, fork: { events: 3, now: 0 } }]);
    const again = await client.request({ type: 'replayWith', on: 'forgetsVote', view: TEST_VIEWPORT });
    expect(again).toMatchObject({
      error: { message: 'That rule or option is already on for the whole run, so a replay would change nothing.' },
    });
    const unknown = await client.request({ type: 'replayWith', on: 'gravity' as never, view: TEST_VIEWPORT });
    expect(unknown).toMatchObject({ error: { message: '“gravity” is not a rule, an option or a read mode.' } });
  });
});

/** S2 votes for S1, hears nothing from it any more, crashes, restarts, and is asked by S3 in the same term. */
function twoVotes() {
  const acts = [
    [1000, 'cut', { a: 1, b: 3 }],
    [2000, 'timeout', { server: 1 }],
    [22_000, 'cut', { a: 1, b: 2 }],
    [60_000, 'crash', { server: 2 }],
    [70_000, 'restart', { server: 2 }],
    [80_000, 'timeout', { server: 3 }],
  ] as const;
  return { ...defaultRun(1, 3), commands: acts.map(([at, name, args]) => ({ at, after: 0, name, args })) };
}
