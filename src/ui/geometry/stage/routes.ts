/** The way of a message: from the edge of one token to the edge of another, a little aside when it has a twin. */
import { segmentsPath } from '../paths.ts';
import { pointBetween, distance, type Point } from '../plane.ts';

export interface MessageRoute {
  readonly from: Point;
  readonly length: number;
  /** Radians, 0 = to the right. */
  readonly angle: number;
  /** It is a parabola, which half-way along `span` lies `height` pixels to the right of the straight line. */
  readonly bow?: { readonly height: number; readonly span: number };
}

/** `reach` is how far a token extends around its middle; `aside` shifts the way to its right (duplicates: 8 px). */
export function createRoute(from: Point, to: Point, reach: number, aside = 0): MessageRoute {
  const whole = distance(from, to);
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const start = pointBetween(from, to, Math.min(0.5, reach / Math.max(whole, 1)));
  return {
    from: { x: start.x - Math.sin(angle) * aside, y: start.y + Math.cos(angle) * aside },
    length: Math.max(0, whole - 2 * reach),
    angle,
  };
}

/** A straight way without so much of its beginning and of its end. */
export const shortenRoute = (way: MessageRoute, first: number, last: number): MessageRoute => ({
  ...way,
  from: pointOnRoute(way, first),
  length: Math.max(0, way.length - first - last),
});

/** So far to the right of the straight line a way lies there. */
export const routeOffsetAt = ({ bow }: MessageRoute, along: number): number =>
  bow ? 4 * bow.height * (along / bow.span) * (1 - along / bow.span) : 0;

export function pointOnRoute(way: MessageRoute, along: number): Point {
  const [cos, sin, aside] = [Math.cos(way.angle), Math.sin(way.angle), routeOffsetAt(way, along)];
  return { x: way.from.x + cos * along - sin * aside, y: way.from.y + sin * along + cos * aside };
}

/** As a path. Any part of a parabola is a quadratic curve. */
export function routePath(way: MessageRoute): string {
  const [a, middle, b] = [way.from, pointOnRoute(way, way.length / 2), pointOnRoute(way, way.length)];
  if (!way.bow) return segmentsPath([{ a, b }]);
  const pull = pointBetween(pointBetween(a, b, 0.5), middle, 2);
  const [start, control, end] = [a, pull, b].map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`);
  return `M${start}Q${control} ${end}`;
}

/** The same seen from its beginning, along the straight line. */
export const localRoutePath = (way: MessageRoute): string => routePath({ ...way, from: { x: 0, y: 0 }, angle: 0 });

/** Straight pieces that are as good as a bow to the eye. */
const PIECES = 24;

/** A way as segments: one where it is straight. */
export function routeSegments(way: MessageRoute): readonly { readonly a: Point; readonly b: Point }[] {
  const count = way.bow ? PIECES : 1;
  const at = (i: number) => pointOnRoute(way, (way.length * i) / count);
  return Array.from({ length: count }, (_, i) => ({ a: at(i), b: at(i + 1) }));
}

/** A held message stands here, a lost one ends here: half-way to the eye. */
export const ROUTE_MIDPOINT = 0.5;

/** Share of the way at `now`: position is truth, so it is linear in simulated time. */
export function flightProgress(sentAt: number, deliverAt: number, now: number): number {
  if (!Number.isFinite(deliverAt)) return ROUTE_MIDPOINT;
  if (deliverAt <= sentAt) return 1;
  return Math.min(1, Math.max(0, (now - sentAt) / (deliverAt - sentAt)));
}

/** What is left of a timer, 1 at reset, 0 when it runs out; NaN when none runs. */
export function timerFractionLeft(setAt: number, deadline: number, now: number): number {
  return Math.min(1, Math.max(0, (deadline - now) / (deadline - setAt)));
}
