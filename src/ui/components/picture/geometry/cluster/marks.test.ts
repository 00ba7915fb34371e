import { expect, test } from 'vitest';
import { type Box, boxesOverlap, distance } from '#ui/geometry/plane.ts';
import { MARK_SIZE, type MarkRequest, placeMarks } from './marks.ts';
import { type Disc, pointsAlong } from './routes.ts';

const routeOf = (length: number) => pointsAlong({ x: 0, y: 0 }, { x: length, y: 0 });
const frame = { left: 0, top: -100, right: 900, bottom: 100 };
const positionsOf = (requests: readonly MarkRequest[], obstacles: readonly Disc[]) =>
  placeMarks(requests, obstacles, { frame, reservedBoxes: [] }).map((mark) => mark?.position ?? null);

test('a mark is a fixed distance from its sender, and in the sender’s half of a short route', () => {
  const distanceOn = (length: number): number => {
    const route = routeOf(length);
    return route[positionsOf([{ route }], [])[0]!]!.x;
  };
  expect([distanceOn(300), distanceOn(900)]).toEqual([60, 60]);
  expect(distanceOn(90)).toBeLessThan(45);
});

test('a mark keeps its place when another leaves, and a new one avoids it', () => {
  const route = routeOf(300);
  const [first, second] = positionsOf([{ route }, { route }], []);
  expect(distance(route[first!]!, route[second!]!)).toBeGreaterThanOrEqual(MARK_SIZE);
  expect(positionsOf([{ route, earlierPosition: second! }], [])).toEqual([second]);
  expect(positionsOf([{ route }, { route, earlierPosition: first! }], [])).toEqual([second, first]);
});

test('a mark avoids an obstacle, even at its earlier place, and has no place on a full route', () => {
  const route = routeOf(300);
  const cross = { x: 60, y: 0, radius: 26 };
  const [position] = positionsOf([{ route, earlierPosition: 10 }], [cross]);
  expect(distance(route[position!]!, cross)).toBeGreaterThan(cross.radius);
  expect(positionsOf([{ route: routeOf(50) }, { route: routeOf(50) }], [])[1]).toBeNull();
});

test('a mark gets its text only where that covers nothing, and never takes another mark’s place', () => {
  const place = (length: number, count: number, reservedBoxes: readonly Box[] = []) =>
    placeMarks(
      Array(count).fill({ route: routeOf(length), sizeWithText: { width: 200, height: 60 } }),
      [{ x: length + 40, y: 0, radius: 40 }],
      { frame, reservedBoxes },
    );
  expect(place(800, 2)).toMatchObject([{ hasText: true }, { hasText: true }]);
  const crowded = place(320, 2);
  expect(crowded.map((mark) => mark!.hasText).toSorted()).toEqual([false, true]);
  expect(boxesOverlap(crowded[0]!.box, crowded[1]!.box)).toBe(false);
  expect(place(190, 1)).toMatchObject([{ hasText: false }]);
  expect(place(800, 1, [{ ...frame, top: 25 }])).toMatchObject([{ hasText: false }]);
});
