import { expect, test } from 'vitest';
import { placeLinkLabel } from './link-labels.ts';
import { boxesOverlap, distanceToBox, segmentIntersectsBox } from '../plane.ts';
import { layOutRing, SERVER_CLEARANCE_RADII } from './ring.ts';

const frame = { left: 0, top: 0, right: 1020, bottom: 520 };
const inputFor = (servers: number, from: number, to: number) => {
  const { center, positions, serverRadius } = layOutRing(servers, frame);
  const serverPositions = positions.slice(1);
  const links = serverPositions.flatMap((a, i) => serverPositions.slice(i + 1).map((b) => ({ a, b })));
  const [a, b] = [positions[from]!, positions[to]!];
  return {
    a,
    b,
    width: 200,
    height: 48,
    frame,
    center,
    serverPositions,
    serverClearanceRadius: serverRadius * SERVER_CLEARANCE_RADII,
    occupiedBoxes: [],
    links,
  };
};

test('places a label next to its link, clear of all servers and links', () => {
  for (const servers of [2, 3, 4, 5]) {
    const problem = inputFor(servers, 1, 2);
    const box = placeLinkLabel(problem)!;
    expect(box, `${servers} servers`).not.toBeNull();
    for (const token of problem.serverPositions)
      expect(distanceToBox(token, box)).toBeGreaterThanOrEqual(problem.serverClearanceRadius);
    for (const { a, b } of problem.links) expect(segmentIntersectsBox(a, b, box)).toBe(false);
    expect(distanceToBox({ x: (problem.a.x + problem.b.x) / 2, y: (problem.a.y + problem.b.y) / 2 }, box)).toBeLessThan(
      90,
    );
  }
});

test('avoids other labels, and returns null if there is no room', () => {
  const problem = inputFor(3, 1, 2);
  const firstLabel = placeLinkLabel(problem)!;
  const secondLabel = placeLinkLabel({ ...problem, occupiedBoxes: [firstLabel] })!;
  expect(boxesOverlap(firstLabel, secondLabel)).toBe(false);
  expect(placeLinkLabel({ ...problem, occupiedBoxes: [frame] })).toBeNull();
});
