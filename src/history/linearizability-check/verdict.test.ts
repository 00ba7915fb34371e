import { describe, expect, test } from 'vitest';
import { checkHistory } from '../../linearizability/index.ts';
import { matchesRecordedResult, valueAfter } from '../../linearizability/model.ts';
import type { RegisterValue } from '../../linearizability/types.ts';
import { clientHistory } from '../../sim/clients/client-history.ts';
import type { ReadModeId } from '../../sim/settings/read-modes.ts';
import { MS } from '../../sim/util/time.ts';
import { forkHistory } from '../record/fork.ts';
import { advance, createHistory, type History, momentAfter, seek, seekTime } from '../index.ts';
import { defaultRun, toArray } from '../../sim/index.ts';
import {
  busyClients,
  changeSetting,
  get,
  INCREMENT_AGAIN,
  scriptedHistory,
  playScript,
  readAtOldLeader,
  set,
  type ScriptStep,
} from '../testing/scripted-runs.ts';
import { countClientsToCheck } from './client-count.ts';
import { operationBarsIn, linearizationTail } from './bars.ts';
import { checkLinearizability, checkLinearizabilityIn, updateLinearization } from './verdict.ts';
import { toCheckerCall, operationKey } from '../../sim/linearization/checker-calls.ts';

const wholeCheck = ({ world }: History): string => checkHistory(clientHistory(world).recorded).kind;
const ALWAYS = { from: 0, to: Infinity };

/** Each answered operation has one place, within its bar, at which a single store gives its answer. */
function expectExplained({ end, linearization }: History): void {
  const done = toArray(end.clients.closed).filter(
    (one) => one.outcome === 'done' && one.returnedBy < linearization.events,
  );
  for (const [key, { order }] of linearization.keys) {
    const unplaced = new Map(
      done.filter((one) => operationKey(one) === key).map((one) => [one.id, toCheckerCall(one).recorded]),
    );
    let value: RegisterValue = null;
    const misplaced = order.filter(({ id, point, recorded }, i) => {
      const told = unplaced.get(id) ?? recorded;
      const isInTime = point >= Math.max(told.call, order[i - 1]?.point ?? 0) && point <= (told.return ?? Infinity);
      const fits = matchesRecordedResult(told, value);
      value = valueAfter(told, value);
      unplaced.delete(id);
      return !(isInTime && fits);
    });
    expect([...misplaced, ...unplaced]).toEqual([]);
    expect(new Set(order.map(({ id }) => id)).size).toBe(order.length);
  }
}

test.each<[ReadModeId, number, string[]]>([
  ['follower', 0, []],
  ['log', 0, []],
  ['any', 0, ['stale']],
  ['log', 3, ['twice']],
])('busy clients that read by %s, with %i retries, have the verdict of their whole history', (way, retries, causes) => {
  const found = new Set();
  for (const seed of [1, 2, 3, 4]) {
    const atOnce = scriptedHistory(busyClients(way, retries), seed);
    const growing = createHistory(atOnce.end.run);
    for (let to = 0; to <= atOnce.end.now; to += 9 * MS) {
      advance(growing, to);
      checkLinearizability(growing);
    }
    for (const history of [atOnce, growing]) {
      expect(checkLinearizability(history).kind).toBe(wholeCheck(history));
      expectExplained(history);
      const { conflict } = history;
      if (conflict === null) continue;
      found.add(conflict.cause?.kind);
      seek(history, momentAfter(history, conflict.event));
      expect([checkLinearizability(history).kind, wholeCheck(history)]).toEqual(['notLinearizable', 'notLinearizable']);
      seek(history, momentAfter(history, conflict.event - 1));
      expect([checkLinearizability(history).kind, wholeCheck(history)]).toEqual(['linearizable', 'linearizable']);
    }
  }
  expect([...found]).toEqual(causes);
});

test('a branch takes over the order of its past, and none of the answers that came later', () => {
  const history = scriptedHistory(busyClients('log', 0));
  checkLinearizability(history);
  for (let at = 200 * MS; at < 800 * MS; at += 57 * MS) {
    seekTime(history, at);
    const branch = forkHistory(history);
    expect(branch.linearization.events).toBe(history.world.events);
    expect(checkLinearizability(playScript(branch, [['crash', { server: 1 }], 500])).kind).toBe('linearizable');
    expectExplained(branch);
  }
});

test('a new answer leaves the places of earlier ones alone', () => {
  const history = scriptedHistory([set('1', 1), 60, get('log', 1), 60]);
  checkLinearizability(history);
  const before = [...history.linearization.keys.get('x')!.order];
  checkLinearizability(playScript(history, [set('2', 1), 60]));
  expect(history.linearization.keys.get('x')!.order.map((placed) => before.includes(placed))).toEqual([
    true,
    true,
    false,
  ]);
});

test('what the budget does not suffice for is undecided', () => {
  const history = scriptedHistory(busyClients('log', 0));
  updateLinearization(history, 1);
  expect(checkLinearizability(history).kind).toBe('undecided');
});

test('a value from the logs that the run began with was written by somebody', () => {
  const initial = [1, 2, 3].map((id) => ({ id, currentTerm: 1, votedFor: 0, log: [1, 1] }));
  const history = playScript(createHistory({ ...defaultRun(1, 3), initial }), [500, get('log', 0), 200]);
  expect(checkLinearizability(history).kind).toBe('linearizable');
  expect(linearizationTail(history)).toMatchObject({ length: 1, last: [{ op: 'get', value: '2' }] });
});

describe('the logs that a run began with excuse no stale read', () => {
  const begun = (logs: number[][], steps: ScriptStep[]) => {
    const initial = logs.map((log, i) => ({ id: i + 1, currentTerm: 2, votedFor: 0, log }));
    return playScript(createHistory({ ...defaultRun(1, logs.length), initial }), [1, ...steps]);
  };
  const verdicts = (history: History) => [
    checkLinearizability(history).kind,
    checkLinearizabilityIn(history, ALWAYS).kind,
    wholeCheck(history),
  ];
  const WRONG = ['notLinearizable', 'notLinearizable', 'notLinearizable'];
  const LEADS: ScriptStep[] = [['timeout', { server: 1 }], 100];
  const AWAY: ScriptStep = ['partition', { sides: [[3]] }];

  test('of their last value, after a later write', () => {
    const history = begun(
      [
        [1, 1],
        [1, 1],
        [1, 1],
      ],
      [...LEADS, AWAY, set('9', 1), 60, get('any', 3), 30],
    );
    expect(verdicts(history)).toEqual(WRONG);
    expect(history.conflict).toMatchObject({ wrong: { value: '2' }, missed: { value: '9' } });
  });

  test('of a value that a replaced entry had too', () => {
    const steps = [...LEADS, set('2', 1), 200, AWAY, set('9', 1), 60, get('any', 3), 30];
    expect(verdicts(begun([[2], [2], [1, 1]], steps))).toEqual(WRONG);
  });

  test('of nothing, once they are applied elsewhere', () => {
    const history = begun(
      [
        [1, 1],
        [1, 1],
        [1, 1],
      ],
      [AWAY, get('any', 3), ...LEADS],
    );
    expect(checkLinearizability(history).kind).toBe('linearizable');
    expect(verdicts(playScript(history, [get('any', 3), 30]))).toEqual(WRONG);
    expect(history.conflict).toMatchObject({ size: 1, withInitial: true, cause: { kind: 'stale', missingIndex: 2 } });
  });

  test.each(['log', 'follower', 'any'] as const)('and busy clients that read by %s have one verdict', (way) => {
    const whole = begun([[1, 1, 2], [1, 1], [1], [1, 1, 1, 1], []], busyClients(way, 0));
    const growing = createHistory(whole.end.run);
    for (let to = 0; to <= whole.end.now; to += 9 * MS) {
      advance(growing, to);
      checkLinearizability(growing);
    }
    expect(new Set([...verdicts(whole), ...verdicts(growing)])).toEqual(
      new Set([way === 'any' ? WRONG[0] : 'linearizable']),
    );
    expectExplained(growing);
  });
});

test('a stretch has a verdict of its own', () => {
  const history = scriptedHistory(readAtOldLeader('leader'));
  const from = history.world.now;
  playScript(history, [get('log', 3), 60, get('any', 2), 60]);
  expect(checkLinearizabilityIn(history, { from: 0, to: from - 29 * MS }).kind).toBe('linearizable');
  expect(checkLinearizabilityIn(history, { from, to: from + 60 * MS }).kind).toBe('linearizable');
  expect(checkLinearizabilityIn(history, { from, to: Infinity })).toMatchObject({ conflict: { cause: { server: 2 } } });
});

test('a write that counted twice spoils a later stretch only if somebody sees it there', () => {
  const history = scriptedHistory(INCREMENT_AGAIN);
  const later = { from: history.world.now, to: Infinity };
  expect(checkLinearizabilityIn(history, later).kind).toBe('linearizable');
  expect(checkLinearizabilityIn(playScript(history, [get('log', 1), 60]), later)).toMatchObject({
    conflict: { cause: { kind: 'twice' } },
  });
});

test('bars stand as they do at the present, each point within its bar', () => {
  const history = scriptedHistory(busyClients('log', 0));
  seekTime(history, 900 * MS);
  const bars = operationBarsIn(history, ALWAYS, [1, 2, 3])!;
  expect(new Set(bars.map(({ client }) => client))).toEqual(new Set([1, 2, 3]));
  expect(bars.filter(({ to }) => to > 900 * MS && to < Infinity)).toEqual([]);
  const done = bars.filter(({ outcome }) => outcome === 'done');
  expect(done.length).toBeGreaterThan(10);
  expect(done.filter(({ from, point, to }) => !(from <= point! && point! <= to))).toEqual([]);
});

test('a write that waits has no point from an answer that lies ahead', () => {
  const history = scriptedHistory(INCREMENT_AGAIN.with(-1, 300).with(4, set('2', 1)));
  const answered = operationBarsIn(history, ALWAYS, [1])!.at(-1)!;
  expect(answered).toMatchObject({ outcome: 'done', retries: 1 });
  seekTime(history, answered.to - 1);
  expect(operationBarsIn(history, ALWAYS, [1])!.map(({ point }) => point !== undefined)).toEqual([true, false]);
});

test('a lone writer is not checked, unless it reads or repeats', () => {
  const lines = [
    [changeSetting('writeRate', 5), set('1', 1)],
    [get('log', 1)],
    [changeSetting('retries', 1)],
    [set('1', 1, 3)],
  ];
  expect(lines.map((steps) => countClientsToCheck(scriptedHistory(steps)))).toEqual([0, 1, 1, 3]);
});
