import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type CommandArgs, defaultRun, EventMark } from '../../../sim/index.ts';
import { SECOND } from '../../../sim/util/time.ts';
import type { Frame } from '../frame/types.ts';
import type { EventSearchGoal, SeekTarget } from '../protocol.ts';
import { type TestClient, openTestClient, TEST_VIEWPORT } from '../testing/test-client.ts';

// Tests seeking, stepping and searching. A moment must produce the same frame however it is reached.

let client: TestClient;
beforeEach(() => (client = openTestClient()));
afterEach(() => client.close());

const open = (servers = 5) => client.frame({ type: 'openRun', run: defaultRun(1, servers), at: 0 });
const until = (to: number) =>
  client.frame({ type: 'advance', to, budgetMs: 1e9, stopOnKey: false, view: TEST_VIEWPORT });
const seek = (to: SeekTarget) => client.frame({ type: 'seek', to, view: TEST_VIEWPORT });
const step = () => client.frame({ type: 'step', view: TEST_VIEWPORT });
const stepBack = () => client.frame({ type: 'stepBack', view: TEST_VIEWPORT });
const find = (goal: EventSearchGoal, direction: 1 | -1 = 1, until = 60 * SECOND, budgetMs = 1e9, begins = true) =>
  client.frame({ type: 'findEvent', goal, direction, begins, until, budgetMs, view: TEST_VIEWPORT });
const row = async (event: number) => {
  const found = await client.value({ type: 'getEventRow', event });
  if (found === null) throw new Error(`There is no event ${event}.`);
  return found;
};

/** Returns the state in a keyframe, without the revision numbers. */
function stateIn(frame: Frame) {
  const { now, events, takenNow, nextAt, messages, timers, clients, violations, canUndo } = frame;
  const servers = frame.servers.map((server) => ({ ...server, revision: 0 }));
  return { now, events, takenNow, nextAt, messages, timers, clients, violations, canUndo, servers };
}

describe('seeking', () => {
  test('sends a keyframe in the same epoch, and keeps the recorded future', async () => {
    const first = await open();
    const end = await until(3 * SECOND);
    const back = await seek({ kind: 'time', at: SECOND });
    expect(back).toMatchObject({ keyframe: true, epoch: first.epoch, now: SECOND, commands: null, branches: null });
    expect(back.servers).toHaveLength(5);
    expect(back.end).toEqual({ events: end.events, now: 3 * SECOND });
    const again = await seek({ kind: 'end' });
    expect(again).toMatchObject({ now: 3 * SECOND, events: end.events, end: { events: end.events } });
  });

  test('reaches the same state by time, by event and by moment', async () => {
    await open();
    await until(2 * SECOND);
    const after = await seek({ kind: 'after', event: 100 });
    expect(after.events).toBe(101);
    await seek({ kind: 'start' });
    expect(stateIn(await seek({ kind: 'moment', moment: { events: 101, now: after.now } }))).toEqual(stateIn(after));
    const before = await seek({ kind: 'before', event: 101 });
    expect(before.events).toBe(101);
    expect(before.now).toBe((await row(101)).at);
    const { at } = await row(100);
    const atTime = await seek({ kind: 'time', at });
    expect(atTime.now).toBe(at);
    expect(atTime.events).toBeGreaterThanOrEqual(101);
  });

  test('has no events at the start, and clamps a target beyond the recorded run to its end', async () => {
    await open();
    const end = await until(SECOND);
    expect(await seek({ kind: 'start' })).toMatchObject({ now: 0, events: 0, takenNow: 0 });
    expect(await seek({ kind: 'time', at: 900 * SECOND })).toMatchObject({ now: SECOND, events: end.events });
    const far = { kind: 'moment', moment: { events: 1e9, now: 0 } } as const;
    expect(await seek(far)).toMatchObject({ now: SECOND, events: end.events });
  });

  test('back and then playing replays the recorded events and continues past them', async () => {
    await open();
    const straight = await until(2 * SECOND);
    await seek({ kind: 'time', at: SECOND / 2 });
    expect(await until(2 * SECOND)).toMatchObject({ now: 2 * SECOND, events: straight.events });
    const beyond = await until(3 * SECOND);
    expect(beyond.end).toEqual({ events: beyond.events, now: 3 * SECOND });
  });

  test('rejects an invalid time, moment or event with a message', async () => {
    await open();
    await until(SECOND);
    const targets: SeekTarget[] = [
      { kind: 'time', at: -1 },
      { kind: 'time', at: NaN },
      { kind: 'moment', moment: { events: -1, now: 0 } },
      { kind: 'after', event: 1e9 },
      { kind: 'before', event: -1 },
    ];
    for (const to of targets) {
      const reply = await client.request({ type: 'seek', to, view: TEST_VIEWPORT });
      expect(reply).toMatchObject({ error: { kind: 'badRequest' } });
      expect(reply.error?.message).toMatch(/\.$/);
    }
    expect((await until(SECOND)).now).toBe(SECOND);
  });
});

describe('stepping', () => {
  test('a step back and a step forward cancel each other, all the way to the start', async () => {
    const { events: first } = await open();
    for (let i = 0; i < 40; i++) await step();
    const seen: Frame[] = [];
    for (;;) {
      const reply = await client.request({ type: 'stepBack', view: TEST_VIEWPORT });
      if (!reply.ok) {
        expect(reply.error.kind).toBe('nothingBefore');
        break;
      }
      seen.push(reply.value);
    }
    expect(seen.map(({ events }) => events)).toEqual(Array.from({ length: first + 40 }, (_, i) => first + 39 - i));
    for (const before of seen.slice(0, -1).reverse()) {
      const { now, events } = await step();
      expect({ now, events }).toEqual({ now: before.now, events: before.events });
      await seek({ kind: 'end' });
      const again = await seek({ kind: 'moment', moment: { now, events } });
      expect(stateIn(again)).toEqual(stateIn(before));
    }
  });

  test('a step back reports the event that it returned to', async () => {
    await open();
    await until(SECOND);
    const { events } = await stepBack();
    const { news } = await stepBack();
    expect(news.map(({ id }) => id)).toEqual([events - 2]);
  });
});

describe('searching', () => {
  test('for a time proceeds in slices, and gives the same result as playing to that time', async () => {
    await open();
    let frame = await find({ kind: 'time' }, 1, 2 * SECOND, 0);
    expect(frame.search).toEqual({ found: false, over: false });
    while (!frame.search!.over) frame = await find({ kind: 'time' }, 1, 2 * SECOND, 0, false);
    expect(frame).toMatchObject({ now: 2 * SECOND, search: { found: true, over: true } });
    await seek({ kind: 'start' });
    frame = await find({ kind: 'time' }, 1, 3 * SECOND);
    await open();
    expect(await until(3 * SECOND)).toMatchObject({ now: frame.now, events: frame.events, end: frame.end });
  });

  test('finds marked events forward and backward, including beyond the recorded run', async () => {
    await open();
    const goal: EventSearchGoal = { kind: 'marks', marks: EventMark.vote };
    const forwards: number[] = [];
    for (let i = 0; i < 3; i++) {
      const found = await find(goal);
      expect(found.search).toEqual({ found: true, over: true });
      expect((await row(found.events - 1)).marks & EventMark.vote).not.toBe(0);
      forwards.push(found.events);
    }
    const backwards = [await find(goal, -1), await find(goal, -1)].map(({ events }) => events);
    expect(backwards).toEqual([forwards[1], forwards[0]]);
    expect((await find(goal, -1)).search).toEqual({ found: false, over: true });
    expect((await find(goal)).events).toBe(forwards[1]);
  });

  test('stops at each message that arrives', async () => {
    await open();
    await until(SECOND);
    const back = await find({ kind: 'message' }, -1);
    expect((await row(back.events - 1)).kind).toBe('deliver');
    const further = await find({ kind: 'message' }, -1);
    expect(further.events).toBeLessThan(back.events);
    expect((await find({ kind: 'message' })).events).toBe(back.events);
  });

  test('stops at each message that a command delivers or drops, forward and backward', async () => {
    await client.frame({ type: 'openRun', run: { ...defaultRun(1, 3), clock: 'manual' }, at: 0 });
    const runCommand = (name: string, args: CommandArgs) =>
      client.frame({ type: 'runCommand', name, args, view: TEST_VIEWPORT });
    await runCommand('timeout', { server: 1 });
    expect((await find({ kind: 'message' }, -1)).search!.found).toBe(false);
    const [first, second] = [1, 2];
    const delivered = await runCommand('deliver', { message: first });
    // Neither a rejected delivery nor holding a message counts as a match.
    await runCommand('deliver', { message: first });
    await runCommand('hold', { message: second });
    const dropped = await runCommand('drop', { message: second });
    const last = await runCommand('timeout', { server: 2 });
    expect((await find({ kind: 'message' }, -1)).events).toBe(dropped.events);
    expect((await find({ kind: 'message' }, -1)).events).toBe(delivered.events);
    expect((await find({ kind: 'message' })).events).toBe(dropped.events);
    expect(await find({ kind: 'message' })).toMatchObject({ search: { found: false, over: true }, end: last.end });
  });

  test('proceeds in slices, and gives up at the time limit', async () => {
    await open();
    const never: EventSearchGoal = { kind: 'marks', marks: EventMark.violation };
    const slice = await find(never, 1, 5 * SECOND, 2);
    expect(slice.search).toEqual({ found: false, over: false });
    expect(slice.now).toBeGreaterThan(0);
    let last = slice;
    while (!last.search!.over) {
      last = await find(never, 1, 5 * SECOND, 2, false);
      expect(last.now).toBeLessThanOrEqual(5 * SECOND);
    }
    expect(last.search).toEqual({ found: false, over: true });
    expect(slice.now).toBeLessThanOrEqual(5 * SECOND);
  });

  test('returns to its start if it finds nothing, and discards the events that it simulated', async () => {
    await open();
    const known = await until(SECOND);
    const start = await seek({ kind: 'after', event: 30 });
    const never: EventSearchGoal = { kind: 'marks', marks: EventMark.violation };
    const slice = await find(never, 1, 5 * SECOND, 2);
    expect(slice.end.events).toBeGreaterThan(known.events);
    const back = await find(never, 1, 5 * SECOND, 1e9, false);
    expect(back).toMatchObject({ search: { found: false, over: true }, keyframe: true, end: known.end });
    expect(stateIn(back)).toEqual(stateIn(start));
    // The new epoch invalidates replies about the discarded events.
    expect(back.epoch).toBe(known.epoch + 1);
    // A command at the old end therefore doesn't start a branch.
    await seek({ kind: 'end' });
    const afterCommand = await client.frame({
      type: 'runCommand',
      name: 'crash',
      args: { server: 2 },
      view: TEST_VIEWPORT,
    });
    expect(afterCommand).toMatchObject({ branch: 1, now: SECOND, branches: null });
  });

  test('backward also returns to its start if it finds nothing', async () => {
    await open();
    const here = await until(SECOND / 100);
    const back = await find({ kind: 'marks', marks: EventMark.violation }, -1);
    expect(back).toMatchObject({ search: { found: false, over: true }, epoch: here.epoch, events: here.events });
    const arrival = await find({ kind: 'message' }, -1);
    expect(arrival).toMatchObject({ search: { found: false, over: true }, events: here.events, now: here.now });
  });

  test('backward for a distant message proceeds in slices', async () => {
    await open();
    await until(SECOND);
    for (const server of [1, 2, 3, 4, 5]) {
      await client.frame({ type: 'runCommand', name: 'crash', args: { server }, view: TEST_VIEWPORT });
    }
    for (let i = 0; i < 200; i++) {
      await client.frame({
        type: 'runCommand',
        name: 'setDial',
        args: { dial: 'loss', value: i % 50 },
        view: TEST_VIEWPORT,
      });
    }
    const slices = [await find({ kind: 'message' }, -1, 0, 0)];
    while (!slices.at(-1)!.search!.over) slices.push(await find({ kind: 'message' }, -1, 0, 0, false));
    expect(slices.length).toBeGreaterThan(2);
    const { events, search } = slices.at(-1)!;
    expect(search!.found).toBe(true);
    expect(['deliver', 'lost']).toContain((await row(events - 1)).kind);
    await seek({ kind: 'end' });
    expect((await find({ kind: 'message' }, -1)).events).toBe(events);
  });

  test('finds nothing if no more events can happen', async () => {
    await open(1);
    await until(SECOND);
    await client.frame({ type: 'runCommand', name: 'crash', args: { server: 1 }, view: TEST_VIEWPORT });
    const over = await find({ kind: 'marks', marks: EventMark.role });
    expect(over.search).toEqual({ found: false, over: true });
  });
});
