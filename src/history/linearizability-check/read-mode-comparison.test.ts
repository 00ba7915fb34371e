import { expect, test } from 'vitest';
import { stateHash } from '../../sim/analysis/state-hash.ts';
import {
  automaticClientsScript,
  readX,
  scriptedHistory,
  readAtOldLeaderScript,
  writeX,
} from '../testing/scripted-runs.ts';
import { operationBarsIn } from './bars.ts';
import { compareReadModes } from './read-mode-comparison.ts';

const neverOutOfTime = () => false;
const outcomeRows = (steps: Parameters<typeof scriptedHistory>[0]) =>
  compareReadModes(scriptedHistory(steps), neverOutOfTime)!.outcomes.map(({ readMode, read, verdict }) => [
    readMode,
    read!.value,
    read!.isStale === true,
    verdict,
  ]);

test('at a deposed leader, the two local read modes are stale, and the others wait until the network heals', () => {
  // Each row is [read mode, value read, is stale, verdict]. 'any' and 'leader' are local reads at any server and at a
  // leader.
  const staleRows = [
    ['any', '1', true, 'notLinearizable'],
    ['leader', '1', true, 'notLinearizable'],
  ];
  const safeRows = (value: string | null) =>
    ['log', 'readIndex', 'lease', 'follower'].map((readMode) => [readMode, value, false, 'linearizable']);
  // The forced timeout is replaced by a wait, because leases assume that timers do not expire early.
  const steps = readAtOldLeaderScript('leader').flatMap((step) =>
    Array.isArray(step) && step[0] === 'timeout' ? 600 : [step],
  );
  expect(outcomeRows(steps).slice(0, 4)).toEqual([...staleRows, ...safeRows(null).slice(0, 2)]);
  expect(outcomeRows([...steps, ['healAll', {}]])).toEqual([...staleRows, ...safeRows('2')]);
});

test('marks the branch’s own read mode and leaves the branch unchanged', () => {
  // Writes x=1 at S1 and reads it there in the default mode ('usual'). The numbers are waits in milliseconds.
  const history = scriptedHistory([writeX('1', 1), 60, readX('usual', 1), 60]);
  const hashBefore = stateHash(history.end);
  const { outcomes } = compareReadModes(history, neverOutOfTime)!;
  expect(outcomes.filter(({ isShown }) => isShown).map(({ readMode }) => readMode)).toEqual(['readIndex']);
  expect(stateHash(history.end)).toBe(hashBefore);
});

test('summarizes automatic clients’ reads: local reads are faster than ReadIndex but can be stale', () => {
  // The clients make no retries. `read` is null, because no single read is compared.
  const { read, outcomes } = compareReadModes(scriptedHistory(automaticClientsScript('any', 0)), neverOutOfTime)!;
  const [anyServerOutcome, , , readIndexOutcome] = outcomes;
  expect([
    read,
    anyServerOutcome!.staleReadCount > 0,
    readIndexOutcome!.staleReadCount,
    anyServerOutcome!.medianLatency! < readIndexOutcome!.medianLatency!,
  ]).toEqual([null, true, 0, true]);
});

test('returns null if the replays exceed the time budget', () => {
  expect(compareReadModes(scriptedHistory([...automaticClientsScript('any', 0), 20_000]), () => true)).toBeNull();
});

test('marks a repeated stale read as stale, but not the first one (reported as the linearizability conflict) or a current read', () => {
  const history = scriptedHistory([
    ...readAtOldLeaderScript('leader'),
    writeX('3', 3),
    60,
    readX('leader', 1),
    30,
    readX('leader', 3),
    30,
  ]);
  // The last argument lists the clients.
  const reads = operationBarsIn(history, { from: 0, to: Infinity }, [1, 2])!.filter(({ op }) => op === 'get');
  expect(reads.map(({ value, isStale }) => [value, isStale])).toEqual([
    ['1', undefined],
    ['1', true],
    ['3', undefined],
  ]);
});
