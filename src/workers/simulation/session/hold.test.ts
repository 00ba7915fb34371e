import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { endMoment, type Moment } from '../../../history/index.ts';
import { defaultRun, EventMark } from '../../../sim/index.ts';
import { busyHistory } from '../../../history/testing/random-histories.ts';
import { createRandomSource, type RandomSource } from '../../../sim/random-runs/random-source.ts';
import { SECOND } from '../../../sim/util/time.ts';
import type { Frame } from '../frame/types.ts';
import type { SeekTarget, SimulationRequest } from '../protocol.ts';
import { type TestClient, openTestClient, type FrameRequest, TEST_VIEWPORT } from '../testing/test-client.ts';
import { cases } from '../../../dev/testing/cases.ts';

// While a question waits for its answer, nobody is told what comes of it, however it is asked for.

let client: TestClient;
beforeEach(() => (client = openTestClient()));
afterEach(() => client.close());

const until = (to: number, changes = {}) =>
  client.frame({ type: 'advance', to, budgetMs: 1e9, stopOnKey: false, view: TEST_VIEWPORT, ...changes });
const seek = (to: SeekTarget) => client.frame({ type: 'seek', to, view: TEST_VIEWPORT });
const command = (name: string, args = {}) => client.frame({ type: 'runCommand', name, args, view: TEST_VIEWPORT });
const hold = (at: Moment | null) => client.frame({ type: 'setHold', at, view: TEST_VIEWPORT });
const step = () => client.request({ type: 'step', view: TEST_VIEWPORT });
const marks = (direction: 1 | -1): FrameRequest => {
  const goal = { kind: 'marks', marks: EventMark.role } as const;
  return { type: 'findEvent', goal, direction, begins: true, until: 60 * SECOND, budgetMs: 1e9, view: TEST_VIEWPORT };
};

/** Three seconds are known, with a crash at one and a half; held after some events, about one second into it. */
async function held() {
  await client.frame({ type: 'openRun', run: defaultRun(1), at: 0 });
  await until(1.5 * SECOND);
  await command('crash', { server: 2 });
  const known = await until(3 * SECOND);
  const { now, events } = await seek({ kind: 'time', at: SECOND });
  await seek({ kind: 'after', event: events - 1 });
  const at = { events, now: (await seek({ kind: 'after', event: events - 1 })).now };
  expect(now).toBeGreaterThan(at.now);
  await seek({ kind: 'time', at: SECOND / 2 });
  return { known, at, frame: await hold(at) };
}
const stands = ({ events, now }: Frame): Moment => ({ events, now });

describe('a held run', () => {
  test('ends there for everybody who looks on', async () => {
    const { at, frame } = await held();
    expect(frame).toMatchObject({ hold: at, end: at, now: SECOND / 2, keyframe: true });
    expect(frame.branches).toMatchObject([{ id: 1, end: at }]);
    for (const to of [{ kind: 'end' }, { kind: 'time', at: 2 * SECOND }] as const) {
      await seek({ kind: 'start' });
      expect(stands(await seek(to))).toEqual(at);
    }
    expect(await client.request({ type: 'getEventRow', event: at.events })).toMatchObject({ value: null });
    expect(await client.request({ type: 'getEventDetail', event: at.events })).toMatchObject({ value: null });
  });

  test.each([{}, { stopOnKey: true }, { one: true }])(
    'is played to there and not an event further: %j',
    async (how) => {
      const { at } = await held();
      let frame = await until(20 * SECOND, how);
      for (let i = 0; i < 400 && frame.now < at.now; i++) frame = await until(20 * SECOND, how);
      expect(frame).toMatchObject({ ...at, nextAt: Infinity });
      expect(stands(await until(20 * SECOND, how))).toEqual(at);
    },
  );

  test('has nothing to step to, and what is searched for beyond leads to where one waits', async () => {
    const { at } = await held();
    const found = await client.frame(marks(1));
    expect(found.search).toEqual({ found: false, over: true });
    expect(stands(found)).toEqual(at);
    expect(await step()).toMatchObject({ error: { kind: 'nothingHappensNext' } });
    const later = await client.frame({ ...marks(1), goal: { kind: 'time' } } as FrameRequest);
    expect(later.search).toMatchObject({ found: false });
    const back = await client.frame(marks(-1));
    expect(back.search).toMatchObject({ found: true });
  });

  test('goes on when it is freed, from where one stands, and all that was known is known again', async () => {
    const { at, known } = await held();
    await until(20 * SECOND);
    const freed = await hold(null);
    expect(freed).toMatchObject({ ...at, hold: null, end: known.end });
    expect((await until(2 * SECOND)).events).toBeGreaterThan(at.events);
  });

  test('moves the present to where it is held, and is held elsewhere later', async () => {
    const { at, known } = await held();
    await hold(null);
    await seek({ kind: 'end' });
    expect(stands(await hold(at))).toEqual(at);
    const last = { events: known.end.events - 5, now: known.end.now };
    const next = await hold(last);
    expect(next).toMatchObject({ ...at, end: { events: last.events } });
    expect((await until(60 * SECOND)).events).toBe(last.events);
  });

  test('is lived on to there where it is not known so far', async () => {
    await client.frame({ type: 'openRun', run: defaultRun(1), at: 0 });
    const frame = await hold({ events: 300, now: 60 * SECOND });
    expect(frame).toMatchObject({ now: 0, end: { events: 300 } });
    expect((await until(60 * SECOND)).events).toBe(300);
  });

  test('another run that is opened is not held; a moment that is none holds nothing', async () => {
    await held();
    expect(await client.frame({ type: 'openRun', run: defaultRun(2), at: 0 })).toMatchObject({ hold: null });
    for (const at of [
      { events: -1, now: 0 },
      { events: 1.5, now: 0 },
      { events: 1, now: Infinity },
    ]) {
      expect(await client.request({ type: 'setHold', at, view: TEST_VIEWPORT })).toMatchObject({
        error: { message: /moment/ },
      });
    }
  });

  test('all of it is kept', async () => {
    const { known } = await held();
    expect(await client.request({ type: 'exportBranches' })).toMatchObject({ value: { list: [{ end: known.end }] } });
  });
});

describe('what is done before a held moment, or at it', () => {
  test('opens a branch that nothing holds; the other one still is', async () => {
    const { at } = await held();
    expect(await command('crash', { server: 3 })).toMatchObject({ branch: 2, hold: null });
    expect((await until(5 * SECOND)).now).toBe(5 * SECOND);
    const main = await client.frame({ type: 'changeBranch', change: { op: 'show', branch: 1 }, view: TEST_VIEWPORT });
    expect(main).toMatchObject({ ...at, hold: at });
    const { branches } = await hold(null);
    expect(branches).toMatchObject([{ id: 1 }, { id: 2, end: { now: 5 * SECOND } }]);
  });

  test('also at the very moment, and the future that is held stays', async () => {
    const { at, known } = await held();
    await until(20 * SECOND);
    const act = await command('crash', { server: 3 });
    expect(act).toMatchObject({ branch: 2, hold: null, events: at.events + 1 });
    await until(5 * SECOND);
    const other = await client.request({ type: 'compareBranches', with: 1 });
    expect(other).toMatchObject({ value: { bEndsAt: at.now } });
    await client.frame({ type: 'undo', view: TEST_VIEWPORT });
    expect(await hold(null)).toMatchObject({ branch: 1, ...at, end: known.end });
  });

  test('branches that part later are not told of, nor led to', async () => {
    const { at } = await held();
    await hold(null);
    await seek({ kind: 'time', at: 2 * SECOND });
    await command('crash', { server: 3 });
    await until(4 * SECOND);
    const frame = await hold(at);
    expect(frame).toMatchObject({ ...at, branch: 1, hold: at });
    expect(frame.branches).toHaveLength(1);
    const shown = await client.frame({ type: 'changeBranch', change: { op: 'show', branch: 2 }, view: TEST_VIEWPORT });
    expect(shown).toMatchObject({ ...at, branch: 1 });
    expect((await hold(null)).branches).toHaveLength(2);
  });

  test('an act that was undone is done again only as far as one may look', async () => {
    const { at } = await held();
    await hold(null);
    await seek({ kind: 'time', at: 2 * SECOND });
    await command('crash', { server: 3 });
    await client.frame({ type: 'undo', view: TEST_VIEWPORT });
    await hold(at);
    expect(stands(await client.frame({ type: 'redo', view: TEST_VIEWPORT }))).toEqual(at);
  });
});

test('a moment at which the next event is due, and not yet taken, is reached in small steps', async () => {
  await client.frame({ type: 'openRun', run: defaultRun(1), at: 0 });
  await until(SECOND);
  const next = await seek({ kind: 'after', event: 20 });
  await seek({ kind: 'before', event: 20 });
  const at = { events: 20, now: next.now };
  await seek({ kind: 'after', event: 10 });
  await hold(at);
  for (const stopOnKey of [true, false]) {
    let frame = await seek({ kind: 'after', event: 10 });
    for (let i = 0; i < 100 && frame.now < at.now; i++) frame = await until(frame.now + 1000, { stop: at, stopOnKey });
    expect(stands(await until(at.now + 1000, { stop: at, stopOnKey }))).toEqual(at);
  }
});

test('a frame may stop at a moment by itself', async () => {
  const { at } = await held();
  await hold(null);
  for (const how of [{}, { stopOnKey: true }, { one: true }]) {
    let frame = await seek({ kind: 'start' });
    for (let i = 0; i < 400 && frame.now < at.now; i++) frame = await until(20 * SECOND, { stop: at, ...how });
    expect(stands(frame)).toEqual(at);
    expect(stands(await until(20 * SECOND, { stop: at, ...how }))).toEqual(at);
  }
});

const KINDS = ['all', 'key', 'faults', 'refused'] as const;
/** A question about what is known, or the past of it. */
function oddQuestion(dice: RandomSource, events: number, now: number): SimulationRequest {
  const event = dice(events);
  const server = dice(3);
  switch (dice(9)) {
    case 0:
      return {
        type: 'getEvents',
        query: { filter: KINDS[dice(3)]!, server, before: dice(1) === 0 ? Infinity : event, limit: 24 },
      };
    case 1:
      return { type: 'getTimeline', query: { from: 0, to: dice(now), maxMessages: 400, maxEvents: 400 } };
    case 2:
      return { type: 'getEventRow', event };
    case 3:
      return { type: 'getEventDetail', event };
    case 4:
      return { type: 'explain', question: { about: 'event', event: Math.max(0, event - 1) } as never };
    case 5:
      return { type: 'getRuleCounts' };
    case 6:
      return { type: 'exportEventRows', from: event };
    case 7:
      return { type: 'exportTrace', from: dice(events), limit: 2000 };
    case 8:
      return { type: 'getNextEventChoices' };
    default:
      return { type: 'getStateHash' };
  }
}

function oddMove(dice: RandomSource, events: number, now: number): FrameRequest {
  const budgetMs = 1e9;
  const direction = dice(1) === 0 ? 1 : -1;
  switch (dice(6)) {
    case 0:
      return {
        type: 'advance',
        to: dice(2 * now),
        budgetMs,
        stopOnKey: dice(1) === 0,
        one: dice(1) === 0,
        view: TEST_VIEWPORT,
      };
    case 1:
      return { type: dice(1) === 0 ? 'step' : 'stepBack', view: TEST_VIEWPORT };
    case 2:
      return {
        type: 'seek',
        to: { kind: dice(1) === 0 ? 'before' : 'after', event: dice(events) },
        view: TEST_VIEWPORT,
      };
    case 3:
      return { type: 'seek', to: { kind: 'time', at: dice(now) }, view: TEST_VIEWPORT };
    case 4: {
      const goal = [{ kind: 'marks', marks: 1 << dice(12) }, { kind: 'message' }, { kind: 'time' }] as const;
      return {
        type: 'findEvent',
        goal: goal[dice(2)]!,
        direction,
        begins: true,
        until: 2 * now,
        budgetMs,
        view: TEST_VIEWPORT,
      };
    }
    case 5:
      return {
        type: 'runUntil',
        name: 'leaderElected',
        args: { server: 0 },
        begins: true,
        until: 2 * now,
        budgetMs,
        view: TEST_VIEWPORT,
      };
    default:
      return { type: 'seek', to: { kind: 'end' }, view: TEST_VIEWPORT };
  }
}

// Nothing can be told that another worker could not tell, to which the rest has never happened.
test.each(Array.from({ length: cases(6) }, (_, i) => i + 1))(
  'whatever is asked, it is not told: life %i',
  async (seed) => {
    const dice = createRandomSource(seed);
    const lived = busyHistory(seed);
    const { run } = lived.end;
    const { end: known } = await client.frame({ type: 'openRun', run, at: lived.end.now, known: endMoment(lived) });
    const event = 10 + dice(known.events - 20);
    const at = stands(await seek({ kind: 'after', event }));
    await hold(at);
    const other = openTestClient();
    await other.frame({ type: 'openRun', run, at: 0, known: at });
    for (let i = 0; i < 60; i++) {
      const answer = await client.request(oddMove(dice, known.events, known.now));
      if (answer.ok) {
        const frame = answer.value;
        expect(frame.events).toBeLessThanOrEqual(at.events);
        expect(frame.now).toBeLessThanOrEqual(at.now);
        expect([frame.hold, frame.end]).toEqual([at, at]);
        for (const row of frame.news) expect(row.id).toBeLessThan(at.events);
      } else expect(answer.error.kind).not.toBe('crashed');
      const here = await until(0);
      await other.frame({ type: 'seek', to: { kind: 'moment', moment: stands(here) }, view: TEST_VIEWPORT });
      const question = oddQuestion(dice, known.events, known.now);
      expect({ question, ...(await client.request(question)) }).toEqual({
        question,
        ...(await other.request(question)),
      });
    }
    expect(await hold(null)).toMatchObject({ end: known });
    other.close();
  },
);
