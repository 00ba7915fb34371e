/**
 * The outlines that show a server's role. Each is a closed path of eight cubic curves that runs clockwise from the top.
 * The shared structure lets the browser morph one outline into another.
 */
import { createDrawingCache } from './drawing-cache.ts';

export type RoleOutline = 'circle' | 'diamond' | 'crown';
type Point = readonly [x: number, y: number];

const CURVE_COUNT = 8;

/** In multiples of the radius. */
const corners: Readonly<Record<'diamond' | 'crown', readonly Point[]>> = {
  diamond: [
    [0, -1.36],
    [0.68, -0.68],
    [1.36, 0],
    [0.68, 0.68],
    [0, 1.36],
    [-0.68, 0.68],
    [-1.36, 0],
    [-0.68, -0.68],
  ],
  crown: [
    [0, -1.45],
    [0.51, -0.84],
    [1.02, -1.31],
    [1.02, 1.02],
    [0, 1.02],
    [-1.02, 1.02],
    [-1.02, -1.31],
    [-0.51, -0.84],
  ],
};

const cachedPath = createDrawingCache<string>();

/** Returns the path data for an outline of the given radius, centered on (0, 0). */
export function outlinePath(outline: RoleOutline, radius: number): string {
  return cachedPath(outline + radius, () =>
    outline === 'circle' ? circle(radius) : polygon(corners[outline], radius),
  );
}

function polygon(points: readonly Point[], radius: number): string {
  const pointBetween = (i: number, j: number, fraction: number): string => {
    const [ax, ay] = points[i % points.length]!;
    const [bx, by] = points[j % points.length]!;
    return formatPoint((ax + (bx - ax) * fraction) * radius, (ay + (by - ay) * fraction) * radius);
  };
  const sides = points.map(
    (_, i) => `C${pointBetween(i, i + 1, 1 / 3)} ${pointBetween(i, i + 1, 2 / 3)} ${pointBetween(i, i + 1, 1)}`,
  );
  return `M${pointBetween(0, 1, 0)}${sides.join('')}Z`;
}

function circle(radius: number): string {
  // The distance to the control points of a 45° Bézier arc is 4/3 · tan(45° / 4) times the radius.
  const handleLength = (4 / 3) * Math.tan(Math.PI / 16) * radius;
  const pointOnArc = (i: number, tangentOffset: number): string => {
    const angle = (i * Math.PI) / 4;
    const sin = Math.sin(angle);
    const cos = Math.cos(angle);
    return formatPoint(radius * sin + tangentOffset * cos, -radius * cos + tangentOffset * sin);
  };
  const arcs = Array.from(
    { length: CURVE_COUNT },
    (_, i) => `C${pointOnArc(i, handleLength)} ${pointOnArc(i + 1, -handleLength)} ${pointOnArc(i + 1, 0)}`,
  );
  return `M${pointOnArc(0, 0)}${arcs.join('')}Z`;
}

function formatPoint(x: number, y: number): string {
  return `${Math.round(x * 100) / 100},${Math.round(y * 100) / 100}`;
}

/** Returns the stroke attributes for a dashed diamond of any size. One dash wraps around each corner. */
export const diamondDashes = (dashesPerSide: number) => ({
  pathLength: 4 * dashesPerSide,
  strokeDasharray: '0.66 0.34',
  strokeDashoffset: 0.33,
});
