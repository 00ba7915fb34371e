import { expect, test } from 'vitest';
import { stateHash } from '../../sim/analysis/state-hash.ts';
import { busyClients, get, scriptedHistory, readAtOldLeader, set } from '../testing/scripted-runs.ts';
import { operationBarsIn } from './bars.ts';
import { compareReadModes } from './read-mode-comparison.ts';

const never = () => false;
const table = (steps: Parameters<typeof scriptedHistory>[0]) =>
  compareReadModes(scriptedHistory(steps), never)!.ways.map(({ way, read, verdict }) => [
    way,
    read!.value,
    read!.stale === true,
    verdict,
  ]);

test('at a deposed leader two ways are stale; the others are silent, or right once the network is healed', () => {
  const stale = [
    ['any', '1', true, 'notLinearizable'],
    ['leader', '1', true, 'notLinearizable'],
  ];
  const safe = (value: string | null) =>
    ['log', 'readIndex', 'lease', 'follower'].map((way) => [way, value, false, 'linearizable']);
  // Without a timer that is made to run out: a lease assumes that none is.
  const steps = readAtOldLeader('leader').flatMap((step) =>
    Array.isArray(step) && step[0] === 'timeout' ? 600 : [step],
  );
  expect(table(steps).slice(0, 4)).toEqual([...stale, ...safe(null).slice(0, 2)]);
  expect(table([...steps, ['healAll', {}]])).toEqual([...stale, ...safe('2')]);
});

test('the line stays as it is, and its own way is marked', () => {
  const history = scriptedHistory([set('1', 1), 60, get('usual', 1), 60]);
  const before = stateHash(history.end);
  const { ways } = compareReadModes(history, never)!;
  expect(ways.filter(({ isShown }) => isShown).map(({ way }) => way)).toEqual(['readIndex']);
  expect(stateHash(history.end)).toBe(before);
});

test('busy clients are compared by their counts: a store answers sooner than a majority', () => {
  const { read, ways } = compareReadModes(scriptedHistory(busyClients('any', 0)), never)!;
  const [any, , , readIndex] = ways;
  expect([read, any!.stale > 0, readIndex!.stale, any!.wait! < readIndex!.wait!]).toEqual([null, true, 0, true]);
});

test('a line that takes too long has no table', () => {
  expect(compareReadModes(scriptedHistory([...busyClients('any', 0), 20_000]), () => true)).toBeNull();
});

test('stale reads after the first wrong answer are marked too, and a right one is not', () => {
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
