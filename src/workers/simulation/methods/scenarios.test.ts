import { afterEach, assert, beforeEach, describe, expect, test } from 'vitest';
import { SCENARIO_LIBRARY } from '../../../content/scenarios/index.ts';
import { defaultRun } from '../../../sim/index.ts';
import { type TestClient, openTestClient, TEST_VIEWPORT } from '../testing/test-client.ts';

// What is asked about scenarios, over a real channel: nothing of it touches the run that is shown.

const FIGURE_8 = SCENARIO_LIBRARY.find(({ name }) => name === 'figure-8')!.text;
let client: TestClient;
beforeEach(() => {
  client = openTestClient();
});
afterEach(() => client.close());

describe('scenarios', () => {
  test('are played before any run is open', async () => {
    const answer = await client.value({ type: 'playScenario', text: FIGURE_8 });
    assert('result' in answer);
    const { result, title } = answer;
    expect(title).not.toBe('');
    expect(result.failures).toEqual([]);
    const { run, end } = result;
    const frame = await client.frame({ type: 'openRun', run, at: end.now, events: end.events, known: end });
    expect(frame).toMatchObject({ now: end.now, events: end.events, end });
  });

  test('that cannot be read are answered with where and why', async () => {
    const problems = await client.value({ type: 'validateScenario', text: '{ "raftarium": 1 }' });
    expect(problems.length).toBeGreaterThan(0);
    for (const type of ['playScenario', 'previewScenario'] as const) {
      const answer = await client.value({ type, text: '{ "raftarium": 1 }' });
      expect(answer).toEqual({ problems });
    }
    expect(await client.value({ type: 'validateScenario', text: FIGURE_8 })).toEqual([]);
  });

  test('that fail say where in the text', async () => {
    const text = '{\n"raftarium": 1,\n"title": "T",\n"steps": [\n{ "do": "snapshot", "server": "S1", "upto": 8 }\n]\n}';
    const answer = await client.value({ type: 'playScenario', text });
    expect(answer).toMatchObject({
      unmet: [
        { line: 5, column: 1, path: 'steps[0]', problem: expect.stringMatching(/^Step 1: S1 can’t take a snapshot/) },
      ],
    });
  });

  test('are given up when they take too long, with a sentence', async () => {
    let now = 0;
    const slow = openTestClient(() => (now += 1000));
    const text = JSON.stringify({ raftarium: 1, title: 'Long', steps: [{ after: 600_000 }, { after: 1 }] });
    const answer = await slow.value({ type: 'playScenario', text });
    slow.close();
    assert('result' in answer);
    const { end, failures } = answer.result;
    expect(failures.map(({ path, problem }) => [path, problem])).toEqual([
      [['steps', 0], expect.stringMatching(/after \d+ events because it was taking too long to run/)],
    ]);
    expect(end.now).toBeLessThan(600_000_000);
  });

  test('do not touch the run that is shown', async () => {
    await client.frame({ type: 'openRun', run: defaultRun(3), at: 400_000 });
    const before = await client.value({ type: 'getStateHash' });
    for (const { text } of SCENARIO_LIBRARY.slice(0, 3)) await client.value({ type: 'previewScenario', text });
    await client.value({ type: 'createSurpriseRun', seed: 5 });
    expect(await client.value({ type: 'getStateHash' })).toBe(before);
  });

  test('whose cluster grows have previews with all servers', async () => {
    const steps = [{ when: { condition: 'leaderElected' } }, { do: 'add S4' }, { after: 500 }];
    const text = JSON.stringify({ raftarium: 1, title: 'Grows', cluster: { servers: 3 }, steps });
    const answer = await client.value({ type: 'previewScenario', text });
    assert('timeline' in answer);
    const { size, servers, timeline } = answer;
    expect([size, servers.length, timeline.tracks.length]).toEqual([4, 4, 4]);
    expect(servers[3]!.lastIndex).toBeGreaterThan(0);
  });

  test('have previews as light as a frame', async () => {
    for (const { name, text } of SCENARIO_LIBRARY) {
      const answer = await client.value({ type: 'previewScenario', text });
      assert('timeline' in answer, name);
      const { timeline, end } = answer;
      expect([timeline.to, timeline.messagesOmitted]).toEqual([end, false]);
      expect(timeline.from).toBeLessThan(end);
    }
  });
});

describe('a moment by its time', () => {
  test('stands after so many events of that very instant, and never after more than there were', async () => {
    const run = defaultRun(1);
    const at = 0;
    expect(await client.frame({ type: 'openRun', run, at, taken: 2 })).toMatchObject({
      now: 0,
      events: 2,
      takenNow: 2,
    });
    expect(await client.frame({ type: 'openRun', run, at, taken: 99 })).toMatchObject({ now: 0, events: 5 });
    const later = await client.frame({ type: 'openRun', run, at: 900_000, taken: 0 });
    expect(later).toMatchObject({ now: 900_000, takenNow: 0 });
    const wrong = await client.request({ type: 'openRun', run, at, taken: -1 });
    expect(wrong).toMatchObject({ error: { kind: 'badRun' } });
  });
});

describe('one event at a time', () => {
  test('a frame takes one, whatever it is, and no more', async () => {
    await client.frame({ type: 'openRun', run: defaultRun(1), at: 0 });
    const ask = {
      type: 'advance',
      to: 1_000_000,
      budgetMs: 1e9,
      stopOnKey: false,
      one: true,
      view: TEST_VIEWPORT,
    } as const;
    for (const events of [6, 7, 8]) expect(await client.frame(ask)).toMatchObject({ events });
  });
});

describe('all events', () => {
  test('come in parts, each once and in order, ahead of the present too', async () => {
    await client.frame({ type: 'openRun', run: defaultRun(1), at: 8_000_000 });
    await client.frame({ type: 'seek', to: { kind: 'start' }, view: TEST_VIEWPORT });
    const ids: number[] = [];
    const fetchPart = (from: number) => client.value({ type: 'exportEventRows', from });
    for (let from: number | null = 0; from !== null;) {
      const answer = await fetchPart(from);
      ids.push(...answer.rows.map(({ id }) => id));
      from = answer.next;
    }
    expect(ids.length).toBeGreaterThan(400);
    expect(ids).toEqual(ids.map((_, i) => i));
  });
});
