import { expect, test } from 'vitest';
import { boxesOverlap, distanceToBox, segmentMeetsBox } from '../../../geometry/plane.ts';
import { arrangeStage } from '../layout/arrangement.ts';
import { barriersOf } from './barriers.ts';

type Cuts = readonly (readonly [number, number])[];
const bothWays = (...pairs: Cuts): Cuts => pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]);
const size = { width: 54, height: 30 };

function barriers(cuts: Cuts, sides: readonly (readonly number[])[] = [], servers = 5) {
  const stage = { width: 1020, height: 500, size: servers, draggedPositions: new Map(), labeledServers: [] };
  const arrangement = arrangeStage({ ...stage, cuts, sides });
  return { arrangement, found: barriersOf({ cuts, sides }, arrangement, size) };
}
const partitionCuts = bothWays([1, 3], [1, 4], [1, 5], [2, 3], [2, 4], [2, 5]);
const sides = [
  [1, 2],
  [3, 4, 5],
];

test('treats a partition as one fault, with its button on the band and clear of servers and text', () => {
  const { arrangement, found } = barriers(partitionCuts, sides);
  const [{ box, ...barrier }] = found as [(typeof found)[number]];
  expect(found).toHaveLength(1);
  expect(barrier).toMatchObject({ kind: 'partition', isOnlyFault: true });
  expect(barrier.cuts).toHaveLength(6);
  const { band, occupiedBoxes, positions, ring } = arrangement;
  expect(segmentMeetsBox(band!.a, band!.b, box)).toBe(true);
  expect(occupiedBoxes.some((text) => boxesOverlap(text, box))).toBe(false);
  expect(Math.min(...positions.slice(1).map((p) => distanceToBox(p, box)))).toBeGreaterThan(ring.radius * 1.4);
});

test('treats a cut link within one side as separate from the partition', () => {
  const { found } = barriers([...partitionCuts, ...bothWays([3, 4])], sides);
  expect(found.map(({ kind, isOnlyFault, cuts }) => [kind, isOnlyFault, cuts.length])).toEqual([
    ['partition', false, 6],
    ['link', false, 1],
  ]);
});

test('treats a one-way cut in either direction as one fault', () => {
  for (const cut of [
    [2, 4],
    [4, 2],
  ] as const)
    expect(barriers([cut]).found).toMatchObject([{ kind: 'link', isOnlyFault: true, cuts: [cut] }]);
});

test('keeps the buttons of several links apart, and omits them if too many links are cut', () => {
  const { found } = barriers(bothWays([1, 3], [2, 5], [2, 4], [1, 4]));
  const boxes = found.map(({ box }) => box);
  expect(boxes.length).toBeGreaterThan(2);
  for (const [i, box] of boxes.entries())
    expect(boxes.slice(i + 1).filter((other) => boxesOverlap(box, other))).toEqual([]);
  const sevenCutLinks = bothWays([1, 2], [1, 3], [1, 4], [2, 3], [2, 4], [2, 5], [3, 5]);
  expect(barriers(sevenCutLinks).found).toEqual([]);
});
