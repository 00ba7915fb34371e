import { expect, test } from 'vitest';
import { placeLinkLabel } from './link-labels.ts';
import { boxesOverlap, distanceToBox, segmentMeetsBox } from '../plane.ts';
import { layOutRing, TOKEN_CLEARANCE_RADII } from './ring.ts';

const frame = { left: 0, top: 0, right: 1020, bottom: 520 };
const problemOf = (servers: number, from: number, to: number) => {
  const { centre, positions, radius } = layOutRing(servers, frame);
  // A token is the shape that represents a server.
  const tokens = positions.slice(1);
  const links = tokens.flatMap((a, i) => tokens.slice(i + 1).map((b) => ({ a, b })));
  const [a, b] = [positions[from]!, positions[to]!];
  return {
    a,
    b,
    width: 200,
    height: 48,
    frame,
    centre,
    tokens,
    // The distance to keep from a server's center.
    reach: radius * TOKEN_CLEARANCE_RADII,
    texts: [],
    links,
  };
};

test('places a label next to its link, clear of all servers and links', () => {
  for (const servers of [2, 3, 4, 5]) {
    const problem = problemOf(servers, 1, 2);
    const box = placeLinkLabel(problem)!;
    expect(box, `${servers} servers`).not.toBeNull();
    for (const token of problem.tokens) expect(distanceToBox(token, box)).toBeGreaterThanOrEqual(problem.reach);
    for (const { a, b } of problem.links) expect(segmentMeetsBox(a, b, box)).toBe(false);
    expect(distanceToBox({ x: (problem.a.x + problem.b.x) / 2, y: (problem.a.y + problem.b.y) / 2 }, box)).toBeLessThan(
      90,
    );
  }
});

test('avoids other labels, and returns null if there is no room', () => {
  const problem = problemOf(3, 1, 2);
  const firstLabel = placeLinkLabel(problem)!;
  const secondLabel = placeLinkLabel({ ...problem, texts: [firstLabel] })!;
  expect(boxesOverlap(firstLabel, secondLabel)).toBe(false);
  expect(placeLinkLabel({ ...problem, texts: [frame] })).toBeNull();
});
