import { expect, test } from 'vitest';
import { clientLineY, diagramLayout } from './rows.ts';

test('uses full-size rows for five servers on a desktop', () => {
  // The arguments are the number of servers, the available height, and whether the layout is compact.
  const { rowHeight, serverRadius, bulletRadius } = diagramLayout(5, 640, false);
  expect([rowHeight, serverRadius, bulletRadius]).toEqual([108, 22, 15]);
});

test('fits all rows down to a minimum height, and overflows beyond that', () => {
  for (const servers of [1, 3, 5, 9]) expect(diagramLayout(servers, 640, false).height).toBeLessThanOrEqual(640);
  const largeClusterLayout = diagramLayout(51, 640, false);
  expect(largeClusterLayout.rowHeight).toBe(24);
  expect(largeClusterLayout.height).toBeGreaterThan(640);
});

test('puts the client’s row below the servers and inside the diagram', () => {
  for (const compact of [false, true]) {
    const layout = diagramLayout(5, 640, compact);
    const y = clientLineY(layout, 5);
    expect(y).toBeGreaterThan(5 * layout.rowHeight);
    expect(layout.headerHeight + y).toBeLessThan(layout.height);
  }
});

test('draws leaders thicker than candidates, and candidates thicker than followers, at any row height', () => {
  for (const servers of [1, 5, 9, 25]) {
    const { leaderThickness, candidateThickness, followerThickness, rowHeight } = diagramLayout(servers, 500, true);
    expect(leaderThickness).toBeGreaterThan(candidateThickness);
    expect(candidateThickness).toBeGreaterThan(followerThickness);
    expect(leaderThickness).toBeLessThan(rowHeight);
  }
});
