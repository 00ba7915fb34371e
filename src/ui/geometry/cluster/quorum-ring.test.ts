import { expect, test } from 'vitest';
import { quorumRingPaths } from './quorum-ring.ts';

const subpathStarts = (path: string) =>
  [...path.matchAll(/M(-?[\d.]+),(-?[\d.]+)/g)].map(([, x, y]) => [Number(x), Number(y)]);
/** Returns a point's clockwise angle from twelve o'clock, as a fraction of the circle. */
const turnOf = ([x, y]: number[]) => (Math.atan2(x!, -y!) / (2 * Math.PI) + 1) % 1;

test('draws an arc per server clockwise from the top, starting with the servers that replied', () => {
  // The arguments are the radius, the number of replies, the number of servers, and the size of a majority.
  const { repliedArcs, remainingArcs } = quorumRingPaths(50, 3, 5, 3);
  expect([repliedArcs.arcCount, remainingArcs.arcCount]).toEqual([3, 2]);
  const turns = [...subpathStarts(repliedArcs.path), ...subpathStarts(remainingArcs.path)].map(turnOf);
  turns.forEach((turn, i) => expect(turn).toBeCloseTo(i / 5 + 3.5 / (50 * 2 * Math.PI), 2));
});

test('puts the bar after the number of arcs that make a majority', () => {
  for (const [total, majority] of [
    [2, 2],
    [5, 3],
    [9, 5],
  ] as const)
    expect(turnOf(subpathStarts(quorumRingPaths(50, 1, total, majority).majorityBar)[0]!)).toBeCloseTo(
      (majority / total) % 1,
      2,
    );
});

test('draws a full ring for one server, and merges arcs of the same kind in a large cluster', () => {
  expect(quorumRingPaths(50, 1, 1, 1)).toMatchObject({
    repliedArcs: { arcCount: 1 },
    remainingArcs: { arcCount: 0, path: '' },
  });
  expect(quorumRingPaths(20, 20, 51, 26)).toMatchObject({
    repliedArcs: { arcCount: 1 },
    remainingArcs: { arcCount: 1 },
  });
});
