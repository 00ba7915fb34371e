import { describe, expect, test } from 'vitest';
import { checkHistory } from './check.ts';
import { findVerdictError } from './testing/naive.ts';
import type { RegisterAction, HistoryConflict, HistoryOperation, RegisterValue } from './types.ts';
import { OPERATION_MIXES, generateHistory, seededRandomInt, withStaleRead } from './workloads.ts';

const put = (value: string): RegisterAction => ({ op: 'put', value });
const get = (result: RegisterValue): RegisterAction => ({ op: 'get', result });
const append = (value: string): RegisterAction => ({ op: 'append', value });
const increment = (result: string): RegisterAction => ({ op: 'increment', result });
const at = (action: RegisterAction, call: number, end?: number): HistoryOperation => ({
  ...action,
  client: 0,
  key: 'x',
  call,
  ...(end !== undefined && { return: end }),
});
const inTurn = (...actions: readonly RegisterAction[]): HistoryOperation[] =>
  actions.map((action, i) => at(action, 10 * i, 10 * i + 8));

function conflictOf(history: readonly HistoryOperation[]): HistoryConflict {
  const verdict = checkHistory(history);
  if (verdict.kind !== 'notLinearizable') throw new Error(`The history is ${verdict.kind}.`);
  return verdict.conflict;
}

describe('the meaning of a history', () => {
  const cas = { op: 'cas', from: null, to: '1' } as const;
  test.each<[string, HistoryOperation[], boolean]>([
    ['no operations', [], true],
    ['equal times are concurrent', [at(put('1'), 0, 5), at(get(null), 5, 6)], true],
    ['an unanswered write may come late', [at(put('1'), -1), ...inTurn(put('2'), get('2'), get('1'))], true],
    ['but only once', [at(put('1'), -1), ...inTurn(get('1'), put('2'), get('1'))], false],
    ['and not before its call', [at(get('1'), 0, 1), at(put('1'), 2)], false],
    ['a result without a return does not count', [at(get('1'), 0)], true],
    ['a get without a result shows nothing', inTurn(put('1'), { op: 'get' }), true],
    ['a cas that returned without a result may have failed', inTurn(put('2'), cas, get('2')), true],
    ['but not if the value matched', inTurn(cas, get(null)), false],
    ['a cas does not fail without cause', inTurn({ ...cas, result: false }), false],
    ['an append to no value begins one', inTurn(append('a'), get('a')), true],
    ['the empty text is a value', inTurn(get('')), false],
    ['a text is not counted up', inTurn(put('a'), increment('not a number'), get('a')), true],
  ])('%s', (_, history, isLinearizable) =>
    expect(checkHistory(history).kind).toBe(isLinearizable ? 'linearizable' : 'notLinearizable'),
  );

  test('a delete leaves no value, not the initial one', () =>
    expect(checkHistory(inTurn(get('a'), { op: 'delete' }, get(null)), { initial: 'a' }).kind).toBe('linearizable'));
});

describe('the conflict', () => {
  test.each<[string, HistoryOperation[], Partial<HistoryConflict>]>([
    [
      'a stale read',
      inTurn(put('1'), put('2'), get('2'), get('1')),
      { kind: 'staleRead', read: 3, write: 1, operations: [1, 3], background: [0] },
    ],
    ['a stale count', inTurn(increment('1'), increment('2'), get('1')), { kind: 'staleRead', operations: [1, 2] }],
    ['a missed append', inTurn(append('a'), append('b'), get('a')), { kind: 'staleRead', operations: [1, 2] }],
    ['a lost append', inTurn(append('a'), append('b'), get('b')), { kind: 'other', operations: [0, 2] }],
    [
      'reads that go back',
      [...inTurn(put('1'), get('2'), get('1')), at(put('2'), 9)],
      { kind: 'backInTime', read: 2, earlier: 1, operations: [1, 2], background: [3, 0] },
    ],
    [
      'an increment by two',
      inTurn(increment('1'), increment('3'), get('3')),
      { kind: 'executedTwice', read: 1, write: 1, operations: [1] },
    ],
    ['a late copy', inTurn(increment('1'), get('1'), get('2')), { kind: 'executedTwice', read: 2, write: 0 }],
    ['a double append', inTurn(append('a'), append('b'), get('aab')), { kind: 'executedTwice', read: 2, write: 0 }],
    ['a value from nowhere', inTurn(put('1'), get('7')), { kind: 'neverWritten', operations: [1] }],
    ['a lost update', inTurn(increment('1'), increment('1')), { kind: 'other', operations: [0, 1] }],
  ])('of %s', (_, history, conflict) => expect(conflictOf(history)).toMatchObject({ ...conflict, minimal: true }));

  test('is the first of all keys', () => {
    const history = [...inTurn(put('1'), get(null)), { ...at(get('7'), 1, 2), key: 'y' }];
    expect(conflictOf(history)).toMatchObject({ key: 'y', operations: [2] });
  });
});

describe('points', () => {
  test('share the room evenly; a write that nobody saw has none', () => {
    const history = [at(get('1'), 0, 9), at(put('1'), 0, 9), at(get('1'), 10, 20), at(put('2'), 0)];
    expect(checkHistory(history)).toEqual({ kind: 'linearizable', order: [1, 0, 2], points: [6, 3, 15, null] });
  });

  test('go on around a conflict', () =>
    expect(checkHistory(inTurn(put('1'), put('2'), get('1'), get('2'))).points).toEqual([4, null, null, 34]));
});

describe('long histories', { timeout: 60_000 }, () => {
  test.each([
    ['register', 10, 15],
    ['appends', 50, 5],
    ['puts', 50, 5],
    ['counter', 20, 10],
    ['store', 10, 5],
  ] as const)(
    '%s, %i clients on one key, %i in 100 unanswered: 1,000 steps an operation suffice',
    (name, clients, lost) => {
      const history = generateHistory(
        { mix: OPERATION_MIXES[name], operations: 3000, clients, keys: 1, lost },
        seededRandomInt(1),
      ).reverse();
      expect(findVerdictError(history, null, checkHistory(history, { budget: 1000 * history.length }))).toBeNull();
    },
  );

  test.each(['appends', 'puts', 'counter'] as const)('%s: the first of two stale reads is found', (name) => {
    const good = generateHistory(
      { mix: OPERATION_MIXES[name], operations: 3000, clients: 20, keys: 3, lost: 2 },
      seededRandomInt(1),
    );
    const bad = withStaleRead(withStaleRead(good, 2000, 200), 1000, 200);
    const read = bad.findIndex((operation, i) => operation !== good[i]);
    expect(conflictOf(bad)).toMatchObject({ kind: 'staleRead', read, operations: [expect.any(Number), read] });
  });

  test('an unanswered delete that is convenient late in the history is kept for its beginning', () => {
    const history = generateHistory(
      { mix: OPERATION_MIXES.store, operations: 5000, clients: 10, keys: 1, lost: 2 },
      seededRandomInt(3),
    );
    expect(findVerdictError(history, null, checkHistory(history))).toBeNull();
  });

  test('100,000 operations on one key need no deep stack, and 100 steps each', { tags: ['slow'] }, () => {
    const history = Array.from({ length: 100_000 }, (_, i) => at(increment(`${i + 1}`), i, i + 3));
    expect(checkHistory(history, { budget: 100 * history.length }).kind).toBe('linearizable');
  });
});

describe('a budget that is too small', () => {
  const history = generateHistory(
    { mix: OPERATION_MIXES.store, operations: 200, clients: 50, keys: 1, lost: 5 },
    seededRandomInt(1),
  );

  test.each([0, 100, 10_000])('of %i steps leaves the history undecided', (budget) =>
    expect(checkHistory(history, { budget })).toMatchObject({ kind: 'undecided', key: 'k0' }),
  );

  test('for one key does not hide the failure of another', () => {
    const verdict = checkHistory([...history, ...inTurn(put('1'), get(null))], { budget: 10_000 });
    expect(verdict).toMatchObject({ kind: 'notLinearizable', conflict: { key: 'x' } });
  });
});
