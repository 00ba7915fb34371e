import fc from 'fast-check';
import { expect, test } from 'vitest';
import { replicate, campaign } from '../../model-checker/claims/claim.ts';
import { electedIn } from '../../model-checker/engine/predicates.ts';
import { runStandaloneSearch } from '../../model-checker/engine/standalone-search.ts';
import { termAt, type Log } from '../../raft/index.ts';
import { electabilityOf } from './electability.ts';
import { type EntrySafetyStatus, entrySafetyRanges } from './entry-safety.ts';
import { findLogProblems } from './validity.ts';
import { serverLogsFrom, shortLogs } from './testing/server-logs.ts';

const told = (...logs: readonly string[]) =>
  entrySafetyRanges(serverLogsFrom(logs)).map(
    ({ fate, first, last, holders }) => `${fate} ${first}-${last} ${holders.join('')}`,
  );

test('Figure 8 (c): an entry of an earlier term on a majority may be lost; in (e) it is safe', () => {
  expect(told('1 2 4', '1 2', '1 2', '1', '1 3')).toEqual([
    'safe 1-1 12345',
    'open 2-2 123',
    'open 2-2 5',
    'open 3-3 1',
  ]);
  expect(told('1 2 4', '1 2 4', '1 2 4', '1', '1 3')).toEqual([...['safe 1-1 12345', 'safe 2-3 123', 'removed 2-2 5']]);
});

test('what follows a removed entry goes with it, although nothing is safe at its place', () => {
  expect(told('1 2', '1 2', '1 1 1')).toEqual(['safe 1-1 123', 'safe 2-2 12', 'removed 2-3 3']);
});

test('half of an even number of servers is enough where nobody else ends in a later term', () => {
  expect(told('1', '1', '', '')).toEqual(['safe 1-1 12']);
  expect(told('1', '1', '', '2')).toEqual(['open 1-1 12', 'open 1-1 4']);
});

test('a later term alone is no danger: its server must find votes enough, now or after repairs', () => {
  expect(told('1 7', '1 4', '1 7', '2', '')).toContain('safe 1-1 123');
  // S1 repairs S6, and then S2 does: only so S6 comes to end in term 2.
  expect(told('2 6 6', '2 2 4', '1 3', '2 2 4 4 5', '1 3', '2 2 4 8')).toContain('open 1-1 1246');
});

test('all who can win now may have an entry that a later leader lacks', () => {
  const logs = ['1 2 2 4', '1 2 5', '1 2 5', '1', '1 3'];
  const holders = serverLogsFrom(logs);
  expect(findLogProblems(holders)).toEqual([]);
  expect(electabilityOf(holders, () => false).winners).toEqual([1, 2, 3]);
  expect(told(...logs)).toContain('open 2-2 123');

  const { run } = runStandaloneSearch({
    start: { servers: 5, logs, maxEntries: 1 },
    // S1 repairs the logs of S2 and S3 by one entry: they end in term 2 then, and can vote for S5.
    after: [...campaign(1, 4, 5), ...replicate(1, 2, 3), ...campaign(5), ...campaign(5, 2, 3, 4)],
    bounds: { term: 7, entries: 4, steps: 1 },
    matchesStep: ({ after }) => after.ghost.leaders.at(-1) === 5 && after.servers[4]!.persistent.log.length === 2,
    named: true,
  });
  expect(run).not.toBeNull();
});

const isIn = (log: Log, index: number, term: number): boolean => log.length >= index && termAt(log, index) === term;

/** What all runs make of each entry: nobody has it any more, somebody leads without it, it is known as committed. */
function exhaustively(logs: readonly string[], entries: readonly { index: number; term: number }[]) {
  const [gone, passedOver, committed] = [new Set<number>(), new Set<number>(), new Set<number>()];
  const latest = Math.max(...logs.flatMap((log) => log.split(' ').map(Number)));
  runStandaloneSearch({
    start: { servers: logs.length, logs, maxEntries: 1 },
    bounds: { term: latest + 1, entries: 3 },
    matchesStep: (taken) => {
      const { servers, ghost } = taken.after;
      for (const [i, { index, term }] of entries.entries()) {
        if (!servers.some(({ persistent }) => isIn(persistent.log, index, term))) gone.add(i);
        if (electedIn(taken).some(({ persistent }) => !isIn(persistent.log, index, term))) passedOver.add(i);
        if (isIn(ghost.committed, index, term)) committed.add(i);
      }
      return false;
    },
  });
  return entries.map((_, i): EntrySafetyStatus => {
    if (!gone.has(i) && !passedOver.has(i)) return 'safe';
    return gone.has(i) && !committed.has(i) ? 'removed' : 'open';
  });
}

test('what is safe is never lost in any run of three servers, what may be lost is lost in one', () => {
  const log = fc.constantFrom(...shortLogs(3));
  const logs = fc
    .tuple(log, log, log)
    .filter((some) => some.some(Boolean) && findLogProblems(serverLogsFrom(some)).length === 0);
  fc.assert(
    fc.property(logs, (some) => {
      const stretches = entrySafetyRanges(serverLogsFrom(some));
      const entries = stretches.flatMap(({ fate, first, last, holders }) =>
        Array.from({ length: last - first + 1 }, (_, i) => {
          const index = first + i;
          return { index, term: Number(some[holders[0]! - 1]!.split(' ')[index - 1]), fate };
        }),
      );
      expect(entries.map(({ fate }) => fate)).toEqual(exhaustively(some, entries));
    }),
    { numRuns: 15, seed: 1 },
  );
});

test('exactly those who are said to win are elected first in some run', () => {
  const logs = ['1 2 2', '1 2', '1 3', '1', '1 2 2'];
  for (const among of [
    [1, 2, 3, 4, 5],
    [1, 2, 4],
    [2, 3, 4, 5],
    [1, 5],
  ]) {
    const { term, winners } = electabilityOf(serverLogsFrom(logs), (id) => !among.includes(id));
    expect(term).toBe(4);
    const first = new Set<number>();
    const note = (after: readonly number[]) => void (after[term] && first.add(after[term]));
    runStandaloneSearch({
      start: { servers: 5, logs },
      bounds: { term, entries: 0, among, steps: 4 },
      matchesStep: (taken) => (note(taken.after.ghost.leaders), false),
      named: true,
    });
    expect([...first].sort()).toEqual(winners);
  }
});
