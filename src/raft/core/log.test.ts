import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  append,
  compacted,
  emptyLog,
  entriesFrom,
  entryAt,
  extend,
  firstOfTerm,
  lastIndex,
  lastOfTerm,
  lastTerm,
  logAfter,
  NOOP,
  snapshotOf,
  termAt,
  truncate,
} from './log.ts';
import { logOf, snapshotAt, termsOf } from '../testing/logs.ts';

/** Terms along a log: at least 1, never falling. */
const terms = fc.array(fc.nat(3), { maxLength: 12 }).map((rises) => {
  let term = 1;
  return rises.map((rise) => (term += rise > 1 ? rise - 1 : 0));
});
const drawn = (given: number[]) => logOf(given.join(' '));

describe('one log', () => {
  test('is empty at first, and index 0 has term 0', () => {
    const log = emptyLog();
    expect([lastIndex(log), lastTerm(log), termAt(log, 0), termAt(log, 1)]).toEqual([0, 0, 0, 0]);
    expect(entryAt(log, 0)).toBeUndefined();
  });

  test('grows by entries that know their index and the term before them', () => {
    const log = append(append(emptyLog(), 1, NOOP), 3, NOOP);
    expect(entryAt(log, 2)).toEqual({ index: 2, term: 3, prevTerm: 1, payload: NOOP });
  });

  test('gives the entries from an index on, as many as are asked for', () => {
    const log = logOf('1 1 2 2 3');
    const indexes = (from: number, count: number) => entriesFrom(log, from, count).map((entry) => entry.index);
    expect([indexes(2, 2), indexes(4, 9), indexes(6, 9)]).toEqual([[2, 3], [4, 5], []]);
  });
});

describe('a log behind a snapshot', () => {
  test('goes on where the snapshot ends, and knows the term there but none before it', () => {
    const log = append(logAfter(snapshotAt(5, 2)), 3, NOOP);
    expect([lastIndex(log), termAt(log, 6), termAt(log, 5), termAt(log, 4)]).toEqual([6, 3, 2, 0]);
    expect(entryAt(log, 6)).toMatchObject({ index: 6, prevTerm: 2 });
    expect(entryAt(log, 5)).toBeUndefined();
    expect(entriesFrom(log, 6, 10)).toHaveLength(1);
  });

  test('is cut down to the snapshot, but not into it', () => {
    for (const index of [5, 3]) expect(termsOf(truncate(logOf('[5:2] 2 3'), index))).toBe('[5:2]');
    expect(snapshotOf(truncate(logOf('[5:2] 2 3'), 5))).toEqual(snapshotAt(5, 2));
  });

  test('names its snapshot; one that begins with entry 1 has none', () => {
    expect([logOf('[5:2] 2'), logAfter(snapshotAt(5, 2))].map(snapshotOf)).toEqual(Array(2).fill(snapshotAt(5, 2)));
    expect([emptyLog(), logOf('1 1')].map(snapshotOf)).toEqual([null, null]);
  });

  test('is the whole log as far as it reaches, also after a second snapshot', () => {
    fc.assert(
      fc.property(terms, fc.nat(12), fc.nat(12), fc.integer({ min: 1, max: 14 }), (given, first, second, index) => {
        const whole = drawn(given);
        const base = Math.min(Math.max(first, second), given.length);
        let log = whole;
        for (const last of [Math.min(first, base), base]) {
          if (last > log.base.index) log = compacted(log, snapshotAt(last, termAt(whole, last)));
        }
        expect([log.base.index, lastIndex(log), lastTerm(log)]).toEqual([base, lastIndex(whole), lastTerm(whole)]);
        expect(termAt(log, base)).toBe(termAt(whole, base));
        expect(entriesFrom(log, base + 1, 99)).toEqual(entriesFrom(whole, base + 1, 99));
        if (index <= base) return;
        expect(entryAt(log, index)).toBe(entryAt(whole, index));
        if (index <= given.length) expect(firstOfTerm(log, index)).toBe(Math.max(firstOfTerm(whole, index), base + 1));
        for (const term of given) {
          const last = lastOfTerm(whole, term, index);
          expect(lastOfTerm(log, term, index)).toBe(last < base ? 0 : last);
        }
      }),
    );
  });

  test('leaves the whole log whole, whatever is appended to either', () => {
    const whole = logOf('1 1 2');
    const short = append(compacted(whole, snapshotAt(2, 1)), 4, NOOP);
    expect([termsOf(append(whole, 3, NOOP)), termsOf(short), termsOf(whole)]).toEqual([
      '1 1 2 3',
      '[2:1] 2 4',
      '1 1 2',
    ]);
  });

  test('drops what an array holds behind the end of the log', () => {
    const early = truncate(logOf('1 1 2 2'), 3);
    expect(termsOf(append(compacted(early, snapshotAt(2, 1)), 3, NOOP))).toBe('[2:1] 2 3');
  });
});

describe('forks', () => {
  test('two logs that append to the same one do not disturb each other', () => {
    fc.assert(
      fc.property(terms, terms, terms, (shared, left, right) => {
        const log = drawn(shared);
        let a = log;
        let b = log;
        for (let i = 0; i < Math.max(left.length, right.length); i++) {
          if (i < left.length) a = append(a, left[i]!, NOOP);
          if (i < right.length)
            b = extend(b, [{ index: lastIndex(b) + 1, term: right[i]!, prevTerm: 0, payload: NOOP }], 0);
        }
        expect(termsOf(log)).toBe(shared.join(' '));
        expect(termsOf(a)).toBe([...shared, ...left].join(' '));
        expect(termsOf(b)).toBe([...shared, ...right].join(' '));
      }),
    );
  });

  test('cutting a log and appending to it leaves the whole one whole', () => {
    fc.assert(
      fc.property(terms, fc.nat(12), terms, (whole, cut, more) => {
        const log = drawn(whole);
        const kept = Math.min(cut, whole.length);
        let shorter = truncate(log, kept);
        for (const term of more) shorter = append(shorter, term, NOOP);
        expect(termsOf(log)).toBe(whole.join(' '));
        expect(termsOf(shorter)).toBe([...whole.slice(0, kept), ...more].join(' '));
      }),
    );
  });

  test('the end of the array is appended to in place, everything else copies', () => {
    const log = logOf('1 1');
    const first = append(log, 2, NOOP);
    const second = append(log, 3, NOOP);
    expect(first.entries).toBe(log.entries);
    expect(second.entries).not.toBe(log.entries);
  });
});

test('a log that does again what was done shares the array, until it does something else', () => {
  const done = drawn([1, 1, 2, 2]);
  const early = truncate(done, 2);
  const command = (value: string) => ({ kind: 'command', command: { op: 'set', key: 'x', value } }) as const;
  const again = append(early, 2, done.entries[2]!.payload);
  expect([again.entries === done.entries, again.length]).toEqual([true, 3]);
  const received = [...done.entries.slice(2)].map((entry) => ({ ...entry }));
  expect(extend(early, received, 0)).toEqual(done);
  expect(extend(early, received, 0).entries).toBe(done.entries);
  for (const other of [append(again, 3, NOOP), append(again, 2, command('another'))]) {
    expect(other.entries).not.toBe(done.entries);
    expect(termsOf(done)).toEqual(termsOf(drawn([1, 1, 2, 2])));
    expect(lastIndex(other)).toBe(4);
  }
});

test('an entry in a place where it was not made, as a broken rule may put it, is not taken for the one made there', () => {
  const whole = drawn([1, 1, 1]);
  const moved = { ...entryAt(whole, 3)!, index: 2 };
  expect(entryAt(extend(drawn([1, 1, 1]), [moved], 0), 4)).toBe(moved);
  const early = truncate(whole, 2);
  expect(entryAt(extend(early, [moved], 0), 3)!.index).toBe(2);
});

describe('looking for terms', () => {
  test('firstOfTerm is the first index of the term, as a walk finds it', () => {
    fc.assert(
      fc.property(
        terms.filter((given) => given.length > 0),
        fc.nat(),
        (given, pick) => {
          const index = (pick % given.length) + 1;
          expect(firstOfTerm(drawn(given), index)).toBe(given.indexOf(given[index - 1]!) + 1);
        },
      ),
    );
  });

  test('lastOfTerm is the last index of the term before another index, 0 for none', () => {
    fc.assert(
      fc.property(terms, fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 14 }), (given, term, before) => {
        expect(lastOfTerm(drawn(given), term, before)).toBe(given.slice(0, before - 1).lastIndexOf(term) + 1);
      }),
    );
  });
});
