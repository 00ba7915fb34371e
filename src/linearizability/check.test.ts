import { describe, expect, test } from 'vitest';
import { checkHistory } from './check.ts';
import { findVerdictError } from './testing/naive.ts';
import type { RegisterAction, HistoryConflict, HistoryOperation, RegisterValue } from './types.ts';
import { OPERATION_MIXES, generateHistory, seededRandomInt, withStaleRead } from './testing/workloads.ts';

const put = (value: string): RegisterAction => ({ op: 'put', value });
const get = (result: RegisterValue): RegisterAction => ({ op: 'get', result });
const append = (value: string): RegisterAction => ({ op: 'append', value });
const increment = (result: string): RegisterAction => ({ op: 'increment', result });
const timedOperation = (action: RegisterAction, call: number, end?: number): HistoryOperation => ({
  ...action,
  client: 0,
  key: 'x',
  call,
  ...(end !== undefined && { return: end }),
});
const sequential = (...actions: readonly RegisterAction[]): HistoryOperation[] =>
  actions.map((action, i) => timedOperation(action, 10 * i, 10 * i + 8));

function conflictOf(history: readonly HistoryOperation[]): HistoryConflict {
  const verdict = checkHistory(history);
  if (verdict.kind !== 'notLinearizable') throw new Error(`The history is ${verdict.kind}.`);
  return verdict.conflict;
}

describe('the definition of linearizability', () => {
  const cas = { op: 'cas', from: null, to: '1' } as const;
  test.each<[string, HistoryOperation[], boolean]>([
    ['an empty history is linearizable', [], true],
    [
      'operations with equal timestamps are concurrent',
      [timedOperation(put('1'), 0, 5), timedOperation(get(null), 5, 6)],
      true,
    ],
    [
      'an unanswered write can take effect late',
      [timedOperation(put('1'), -1), ...sequential(put('2'), get('2'), get('1'))],
      true,
    ],
    [
      'an unanswered write cannot take effect twice',
      [timedOperation(put('1'), -1), ...sequential(get('1'), put('2'), get('1'))],
      false,
    ],
    [
      'an unanswered write cannot take effect before its call',
      [timedOperation(get('1'), 0, 1), timedOperation(put('1'), 2)],
      false,
    ],
    ['a result without a return time is ignored', [timedOperation(get('1'), 0)], true],
    ['a get without a result is ignored', sequential(put('1'), { op: 'get' }), true],
    ['a cas that returned without a result may have failed', sequential(put('2'), cas, get('2')), true],
    ['a cas that returned without a result must succeed if the value matched', sequential(cas, get(null)), false],
    ['a cas cannot fail if the value matched', sequential({ ...cas, result: false }), false],
    ['an append to a missing value creates it', sequential(append('a'), get('a')), true],
    ['an empty string differs from a missing value', sequential(get('')), false],
    [
      'an increment leaves a non-numeric value unchanged',
      sequential(put('a'), increment('not a number'), get('a')),
      true,
    ],
  ])('%s', (_, history, isLinearizable) =>
    expect(checkHistory(history).kind).toBe(isLinearizable ? 'linearizable' : 'notLinearizable'),
  );

  test('a delete removes the value instead of restoring the initial value', () =>
    expect(checkHistory(sequential(get('a'), { op: 'delete' }, get(null)), { initial: 'a' }).kind).toBe(
      'linearizable',
    ));
});

// In a conflict, each number is an index into the history. `sourceWrites` are the writes whose values were read.
describe('the reported conflict', () => {
  test.each<[string, HistoryOperation[], Partial<HistoryConflict>]>([
    [
      'a stale read',
      sequential(put('1'), put('2'), get('2'), get('1')),
      { kind: 'staleRead', read: 3, write: 1, operations: [1, 3], sourceWrites: [0] },
    ],
    [
      'a stale read of a counter',
      sequential(increment('1'), increment('2'), get('1')),
      { kind: 'staleRead', operations: [1, 2] },
    ],
    [
      'a read that misses the last append',
      sequential(append('a'), append('b'), get('a')),
      { kind: 'staleRead', operations: [1, 2] },
    ],
    ['a lost append', sequential(append('a'), append('b'), get('b')), { kind: 'other', operations: [0, 2] }],
    [
      'reads that go back in time',
      [...sequential(put('1'), get('2'), get('1')), timedOperation(put('2'), 9)],
      { kind: 'backInTime', read: 2, earlierRead: 1, operations: [1, 2], sourceWrites: [3, 0] },
    ],
    [
      'an increment by two',
      sequential(increment('1'), increment('3'), get('3')),
      { kind: 'executedTwice', read: 1, write: 1, operations: [1] },
    ],
    [
      'an increment that is executed again later',
      sequential(increment('1'), get('1'), get('2')),
      { kind: 'executedTwice', read: 2, write: 0 },
    ],
    ['a double append', sequential(append('a'), append('b'), get('aab')), { kind: 'executedTwice', read: 2, write: 0 }],
    ['a value that was never written', sequential(put('1'), get('7')), { kind: 'neverWritten', operations: [1] }],
    ['a lost update', sequential(increment('1'), increment('1')), { kind: 'other', operations: [0, 1] }],
  ])('identifies %s', (_, history, conflict) =>
    expect(conflictOf(history)).toMatchObject({ ...conflict, isMinimal: true }),
  );

  test('is the earliest conflict across all keys', () => {
    const history = [...sequential(put('1'), get(null)), { ...timedOperation(get('7'), 1, 2), key: 'y' }];
    expect(conflictOf(history)).toMatchObject({ key: 'y', operations: [2] });
  });
});

describe('linearization points', () => {
  test('are spaced evenly, and an unanswered write that no read observed has none', () => {
    const history = [
      timedOperation(get('1'), 0, 9),
      timedOperation(put('1'), 0, 9),
      timedOperation(get('1'), 10, 20),
      timedOperation(put('2'), 0),
    ];
    expect(checkHistory(history)).toEqual({ kind: 'linearizable', order: [1, 0, 2], points: [6, 3, 15, null] });
  });

  test('are still assigned to the operations outside a conflict', () =>
    expect(checkHistory(sequential(put('1'), put('2'), get('1'), get('2'))).points).toEqual([4, null, null, 34]));
});

describe('long histories', { tags: ['slow'] }, () => {
  test.each([
    ['register', 10, 15],
    ['appends', 50, 5],
    ['puts', 50, 5],
    ['counter', 20, 10],
    ['store', 10, 5],
  ] as const)(
    'decides the %s workload with %i clients on one key and %i percent unanswered in 1,000 steps per operation',
    (name, clients, unansweredPercent) => {
      const history = generateHistory(
        { mix: OPERATION_MIXES[name], operations: 3000, clients, keys: 1, unansweredPercent },
        seededRandomInt(1),
      ).reverse();
      expect(findVerdictError(history, null, checkHistory(history, { budget: 1000 * history.length }))).toBeNull();
    },
  );

  test.each(['appends', 'puts', 'counter'] as const)(
    'finds the first of two stale reads in the %s workload',
    (name) => {
      const correctHistory = generateHistory(
        { mix: OPERATION_MIXES[name], operations: 3000, clients: 20, keys: 3, unansweredPercent: 2 },
        seededRandomInt(1),
      );
      // The first reads from positions 2000 and 1000 onward return values that are at least 200 operations old.
      const staleHistory = withStaleRead(withStaleRead(correctHistory, 2000, 200), 1000, 200);
      const staleReadIndex = staleHistory.findIndex((operation, i) => operation !== correctHistory[i]);
      expect(conflictOf(staleHistory)).toMatchObject({
        kind: 'staleRead',
        read: staleReadIndex,
        operations: [expect.any(Number), staleReadIndex],
      });
    },
  );

  test('finds an order when an unanswered delete fits late in the history but is needed at its start', () => {
    const history = generateHistory(
      { mix: OPERATION_MIXES.store, operations: 5000, clients: 10, keys: 1, unansweredPercent: 2 },
      seededRandomInt(3),
    );
    expect(findVerdictError(history, null, checkHistory(history))).toBeNull();
  });

  test(
    'decides 100,000 operations on one key in 100 steps each, without overflowing the stack',
    { tags: ['slow'] },
    () => {
      const history = Array.from({ length: 100_000 }, (_, i) => timedOperation(increment(`${i + 1}`), i, i + 3));
      expect(checkHistory(history, { budget: 100 * history.length }).kind).toBe('linearizable');
    },
  );
});

describe('an insufficient budget', () => {
  const history = generateHistory(
    { mix: OPERATION_MIXES.store, operations: 200, clients: 50, keys: 1, unansweredPercent: 5 },
    seededRandomInt(1),
  );

  test.each([0, 100, 10_000])('of %i steps leaves the history undecided', (budget) =>
    expect(checkHistory(history, { budget })).toMatchObject({ kind: 'undecided', key: 'k0' }),
  );

  test('for one key does not hide the failure of another', () => {
    const verdict = checkHistory([...history, ...sequential(put('1'), get(null))], { budget: 10_000 });
    expect(verdict).toMatchObject({ kind: 'notLinearizable', conflict: { key: 'x' } });
  });
});
