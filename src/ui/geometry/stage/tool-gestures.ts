/** What a stroke of a tool means: the servers that it cuts off, the links that it crosses. */
import { pairs, polygonContains, range } from 'd3';
import { clipSegment } from './partition.ts';
import {
  pointBetween,
  distance,
  distanceToBox,
  distanceToSegment,
  segmentsCross,
  sideOfLine,
  type Box,
  type Point,
} from '../plane.ts';

interface Servers {
  /** By id, slot 0 unused. */
  readonly positions: readonly Point[];
  /** Of a token. */
  readonly radius: number;
  readonly frame: Box;
}

export interface DrawnPartition {
  /** What the stroke is taken for: a loop, the corners of a box, or the ends of a line. */
  readonly outline: readonly Point[];
  /** Those that are cut off from all others; none where no side comes out of it. */
  readonly servers: readonly number[];
}

/** A hand that draws a line strays from it by such a share of its length. */
const BEND = 0.15;

/** Around one side people draw a loop, or drag a box from corner to corner; between two they draw a line. */
export function partitionFromGesture(stroke: readonly Point[], { positions, radius, frame }: Servers): DrawnPartition {
  const ids = range(1, positions.length);
  const drawn = (outline: readonly Point[], inside: (p: Point) => boolean): DrawnPartition => {
    const servers = ids.filter((id) => inside(positions[id]!));
    return { outline, servers: servers.length < ids.length ? servers : [] };
  };
  const [a, b] = [stroke[0], stroke.at(-1)];
  // So short a stroke is a slip.
  if (!a || !b || stroke.every((p) => distance(a, p) < 2 * radius)) return { outline: stroke, servers: [] };
  if (!isStraight(stroke, a, b)) {
    const loop = stroke.map(pair);
    return drawn(stroke, (p) => polygonContains(loop, pair(p)));
  }
  const isUnder = (p: Point) => distanceToSegment(p, a, b) < radius;
  if (ids.some((id) => isUnder(positions[id]!))) {
    const box = boxBetween(a, b);
    return drawn(cornersOf(box), (p) => isUnder(p) || distanceToBox(p, box) === 0);
  }
  return drawn(carriedOn(a, b, frame), isOnSmallerSide(a, b, positions.slice(1)));
}

const pair = ({ x, y }: Point): [number, number] => [x, y];

const isStraight = (stroke: readonly Point[], a: Point, b: Point): boolean =>
  stroke.every((p) => distanceToSegment(p, a, b) <= BEND * distance(a, b));

const boxBetween = (a: Point, b: Point): Box => ({
  left: Math.min(a.x, b.x),
  right: Math.max(a.x, b.x),
  top: Math.min(a.y, b.y),
  bottom: Math.max(a.y, b.y),
});

const cornersOf = ({ left, right, top, bottom }: Box): Point[] => [
  { x: left, y: top },
  { x: right, y: top },
  { x: right, y: bottom },
  { x: left, y: bottom },
  { x: left, y: top },
];

function carriedOn(a: Point, b: Point, frame: Box): Point[] {
  const far = (frame.right - frame.left + frame.bottom - frame.top) / distance(a, b);
  const line = clipSegment(pointBetween(a, b, -far), pointBetween(a, b, 1 + far), frame);
  return [line.a, line.b];
}

/** Nobody where the line itself runs between none of them. */
function isOnSmallerSide(a: Point, b: Point, tokens: readonly Point[]): (p: Point) => boolean {
  const one = tokens.filter((p) => sideOfLine(a, b, p) > 0);
  const other = tokens.filter((p) => !one.includes(p));
  const parts = one.some((p) => other.some((q) => segmentsCross(a, b, p, q)));
  const smaller = one.length <= other.length ? one : other;
  return (p) => parts && smaller.includes(p);
}

/** Ids of the links that a stroke crosses. */
export function linksCrossed<Id>(
  stroke: readonly Point[],
  links: readonly { readonly id: Id; readonly from: Point; readonly to: Point }[],
): Id[] {
  const steps = pairs(stroke);
  return links.filter(({ from, to }) => steps.some(([a, b]) => segmentsCross(a, b, from, to))).map(({ id }) => id);
}
