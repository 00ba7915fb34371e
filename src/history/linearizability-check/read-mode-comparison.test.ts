import { expect, test } from 'vitest';
import { stateHash } from '../../sim/analysis/state-hash.ts';
import { busyClients, get, scriptedHistory, readAtOldLeader, set } from '../testing/scripted-runs.ts';
import { operationBarsIn } from './bars.ts';
import { compareReadModes } from './read-mode-comparison.ts';

const never = () => false;
const table = (steps: Parameters<typeof scriptedHistory>[0]) =>
  compareReadModes(scriptedHistory(steps), never)!.outcomes.map(({ way: readMode, read, verdict }) => [
    readMode,
    read!.value,
    read!.stale === true,
    verdict,
  ]);

test('at a deposed leader, the two local read modes are stale, and the others wait until the network heals', () => {
  const stale = [
    ['any', '1', true, 'notLinearizable'],
    ['leader', '1', true, 'notLinearizable'],
  ];
  const safe = (value: string | null) =>
    ['log', 'readIndex', 'lease', 'follower'].map((readMode) => [readMode, value, false, 'linearizable']);
  // The forced timeout is replaced by a wait, because leases assume that timers do not expire early.
  const steps = readAtOldLeader('leader').flatMap((step) =>
    Array.isArray(step) && step[0] === 'timeout' ? 600 : [step],
  );
  expect(table(steps).slice(0, 4)).toEqual([...stale, ...safe(null).slice(0, 2)]);
  expect(table([...steps, ['healAll', {}]])).toEqual([...stale, ...safe('2')]);
});

test('marks the branch’s own read mode and leaves the branch unchanged', () => {
  const history = scriptedHistory([set('1', 1), 60, get('usual', 1), 60]);
  const before = stateHash(history.end);
  const { outcomes } = compareReadModes(history, never)!;
  expect(outcomes.filter(({ isShown }) => isShown).map(({ way: readMode }) => readMode)).toEqual(['readIndex']);
  expect(stateHash(history.end)).toBe(before);
});

test('compares busy clients by totals, in which local reads are faster than ReadIndex but can be stale', () => {
  const { read, outcomes } = compareReadModes(scriptedHistory(busyClients('any', 0)), never)!;
  const [any, , , readIndex] = outcomes;
  expect([read, any!.stale > 0, readIndex!.stale, any!.wait! < readIndex!.wait!]).toEqual([null, true, 0, true]);
});

test('returns null if the replays exceed the time budget', () => {
  expect(compareReadModes(scriptedHistory([...busyClients('any', 0), 20_000]), () => true)).toBeNull();
});

test('marks stale reads after the first conflict, but not correct reads', () => {
  const history = scriptedHistory([
    ...readAtOldLeader('leader'),
    set('3', 3),
    60,
    get('leader', 1),
    30,
    get('leader', 3),
    30,
  ]);
  const reads = operationBarsIn(history, { from: 0, to: Infinity }, [1, 2])!.filter(({ op }) => op === 'get');
  expect(reads.map(({ value, stale }) => [value, stale])).toEqual([
    ['1', undefined],
    ['1', true],
    ['3', undefined],
  ]);
});
