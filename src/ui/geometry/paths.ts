/** Builds SVG path data from line segments. */
import { pathRound, type Path } from 'd3';
import type { Point } from './plane.ts';

/** Creates an SVG path builder that rounds to tenths of a pixel, which is finer than anyone can see. */
export const newPath = (): Path => pathRound(1);

interface Segment {
  readonly a: Point;
  readonly b: Point;
}

/** Combines separate line segments into one path. */
export function segmentsPath(segments: Iterable<Segment>): string {
  const path = newPath();
  for (const { a, b } of segments) addSegment(path, a.x, a.y, b.x, b.y);
  return path.toString();
}

/** Returns a horizontal line from `x` to `x + width` at each y, such as the two edges of a bar. */
export function horizontalLinesPath(x: number, width: number, ...ys: readonly number[]): string {
  const path = newPath();
  for (const y of ys) addSegment(path, x, y, x + width, y);
  return path.toString();
}

/** Returns an × at each point. Each arm extends `armLength` pixels horizontally and vertically. */
export function crossesPath(points: Iterable<Point>, armLength: number): string {
  const path = newPath();
  for (const { x, y } of points) {
    addSegment(path, x - armLength, y - armLength, x + armLength, y + armLength);
    addSegment(path, x + armLength, y - armLength, x - armLength, y + armLength);
  }
  return path.toString();
}

/** Adds a line segment. With round line caps, a segment of length 0 is drawn as a dot. */
export function addSegment(path: Path, x0: number, y0: number, x1: number, y1: number): void {
  path.moveTo(x0, y0);
  path.lineTo(x1, y1);
}
