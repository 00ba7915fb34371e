import { describe, expect, test } from 'vitest';
import { MS } from '../../../sim/util/time.ts';
import {
  createPlotArea,
  curveTicks,
  nearestTrial,
  spreadLabels,
  stepCurve,
  straightCurve,
} from './cumulative-curves.ts';

const plane = createPlotArea(700, 400, 100 * MS, 100_000 * MS);

test('uses a logarithmic time axis and a linear share axis', () => {
  const decade = plane.x(1000 * MS) - plane.x(100 * MS);
  expect(plane.x(100 * MS)).toBe(plane.left);
  expect(plane.x(10_000 * MS) - plane.x(1000 * MS)).toBeCloseTo(decade);
  expect(plane.x(100_000 * MS)).toBeCloseTo(plane.right);
  expect([plane.y(0), plane.y(0.5), plane.y(1)]).toEqual([plane.bottom, (plane.bottom + plane.top) / 2, plane.top]);
});

test('raises a step curve by one trial at each finishing time', () => {
  expect(stepCurve([], 0, plane)).toBe('');
  const [x1, x2] = [plane.x(200 * MS), plane.x(400 * MS)].map((x) => x.toFixed(1)) as [string, string];
  const heights = [plane.bottom, plane.y(0.25), plane.y(0.5)].map(String);
  const numbers = stepCurve([200 * MS, 400 * MS], 4, plane).match(/[\d.]+/g)!;
  expect(new Set(numbers)).toEqual(new Set([String(Number(x1)), String(Number(x2)), ...heights]));
  // The last step goes right, and then up.
  expect(numbers.at(-1)).toBe(heights[2]);
  expect(numbers.at(-2)).toBe(String(Number(x2)));
});

test('joins given points with straight lines', () => {
  const points = [
    { time: 100 * MS, fraction: 0 },
    { time: 1000 * MS, fraction: 1 },
  ];
  const x = Number(plane.x(1000 * MS).toFixed(1));
  expect(straightCurve(points, plane)).toBe(`M${plane.left},${plane.bottom}L${x},${plane.top}`);
});

test('puts ticks at 1, 2 and 5 times each power of ten, and labels only the powers of ten', () => {
  const ticks = curveTicks(80 * MS, 200_000 * MS);
  expect(ticks.filter(({ labeled }) => labeled).map(({ at }) => at / MS)).toEqual([100, 1000, 10_000, 100_000]);
  expect(ticks.map(({ at }) => at / MS).slice(0, 4)).toEqual([100, 200, 500, 1000]);
  expect(ticks.at(-1)!.at).toBe(200_000 * MS);
});

describe('spreadLabels', () => {
  test('leaves labels in place if they don’t overlap', () => {
    expect(spreadLabels([50, 150, 300], [60, 60, 60], 0, 400)).toEqual([50, 150, 300]);
  });
  test('moves overlapping labels apart evenly', () => {
    expect(spreadLabels([200, 200, 200], [60, 60, 60], 0, 400)).toEqual([140, 200, 260]);
    expect(spreadLabels([100, 110, 300], [60, 60, 60], 0, 400)).toEqual([75, 135, 300]);
  });
  test('keeps labels apart and within bounds for any positions', () => {
    for (let seed = 1; seed < 400; seed++) {
      const positions = Array.from({ length: 6 }, (_, i) => ((seed * (i * 37 + 11)) % 420) - 10).sort((a, b) => a - b);
      const widths = positions.map((_, i) => 40 + ((seed + i) % 3) * 10);
      const at = spreadLabels(positions, widths, 0, 400);
      expect(at[0]! - widths[0]! / 2).toBeGreaterThanOrEqual(-1e-6);
      expect(at.at(-1)! + widths.at(-1)! / 2).toBeLessThanOrEqual(400 + 1e-6);
      for (let i = 1; i < at.length; i++)
        expect(at[i]! - at[i - 1]!).toBeGreaterThanOrEqual((widths[i]! + widths[i - 1]!) / 2 - 1e-6);
    }
  });
});

describe('nearestTrial', () => {
  const curves = [
    { times: [150, 200, 400, 900].map((ms) => ms * MS), trialCount: 4 },
    { times: [1000, 5000].map((ms) => ms * MS), trialCount: 3 },
  ];
  test('finds the trial closest to the pointer', () => {
    for (const [curve, { times, trialCount }] of curves.entries())
      for (const [rank, at] of times.entries()) {
        const pointer = { x: plane.x(at) + 2, y: plane.y((rank + 1) / trialCount) - 3 };
        expect(nearestTrial(curves, pointer, plane)).toMatchObject({ curve, rank });
      }
  });
  test('returns null if no curve is near the pointer', () => {
    expect(nearestTrial(curves, { x: plane.right, y: plane.bottom }, plane)).toBeNull();
    expect(nearestTrial([{ times: [], trialCount: 0 }], { x: 100, y: 100 }, plane)).toBeNull();
  });
  test('agrees with an exhaustive search', () => {
    const times = Array.from({ length: 200 }, (_, i) => (120 + ((i * i) % 977)) * MS).sort((a, b) => a - b);
    for (let i = 0; i < 300; i++) {
      const pointer = { x: plane.left + ((i * 53) % 640), y: plane.top + ((i * 31) % 320) };
      const distances = times.map((at, rank) =>
        Math.hypot(plane.x(at) - pointer.x, plane.y((rank + 1) / times.length) - pointer.y),
      );
      const minDistance = Math.min(...distances);
      const nearest = nearestTrial([{ times, trialCount: times.length }], pointer, plane);
      if (minDistance > 24) expect(nearest).toBeNull();
      else expect(distances[nearest!.rank]).toBeCloseTo(minDistance);
    }
  });
});
