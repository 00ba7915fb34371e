import { expect, test } from 'vitest';
import { quorumRingPaths } from './quorum-ring.ts';

const starts = (path: string) =>
  [...path.matchAll(/M(-?[\d.]+),(-?[\d.]+)/g)].map(([, x, y]) => [Number(x), Number(y)]);
/** Clockwise from twelve o'clock, as a share of the circle. */
const turnOf = ([x, y]: number[]) => (Math.atan2(x!, -y!) / (2 * Math.PI) + 1) % 1;

test('each server has an arc, those that answered first, from twelve o’clock on', () => {
  const { heard, silent } = quorumRingPaths(50, 3, 5, 3);
  expect([heard.arcs, silent.arcs]).toEqual([3, 2]);
  const turns = [...starts(heard.path), ...starts(silent.path)].map(turnOf);
  turns.forEach((turn, i) => expect(turn).toBeCloseTo(i / 5 + 3.5 / (50 * 2 * Math.PI), 2));
});

test('the bar stands between the arcs that are needed and the others', () => {
  for (const [of, needed] of [
    [2, 2],
    [5, 3],
    [9, 5],
  ] as const)
    expect(turnOf(starts(quorumRingPaths(50, 1, of, needed).bar)[0]!)).toBeCloseTo((needed / of) % 1, 2);
});

test('a single server has a whole ring, and many have one arc for all that are alike', () => {
  expect(quorumRingPaths(50, 1, 1, 1)).toMatchObject({ heard: { arcs: 1 }, silent: { arcs: 0, path: '' } });
  expect(quorumRingPaths(20, 20, 51, 26)).toMatchObject({ heard: { arcs: 1 }, silent: { arcs: 1 } });
});
