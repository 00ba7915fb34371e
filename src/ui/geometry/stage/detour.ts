/**
 * Curves the route from a client to a server around the other servers, because a route through a server would seem to
 * end there.
 */
import { range, sum } from 'd3';
import { type Box, distance, distanceToBox, distanceToSegment, type Point } from '../plane.ts';
import { TOKEN_CLEARANCE_RADII } from './ring.ts';
import { routeSegments, pointOnRoute, createRoute, type MessageRoute } from './routes.ts';

export interface DetourProblem {
  readonly from: Point;
  /** The center of the target server. The route ends `edge` pixels before it. */
  readonly to: Point;
  readonly edge: number;
  /** The positions of the other servers. */
  readonly tokens: readonly Point[];
  readonly radius: number;
  /** Labels, tools and other clients, which the route should avoid if it can. */
  readonly boxes: readonly Box[];
  readonly frame: Box;
}

/** A straight route within this many radii of a server would touch its timer ring. */
const MIN_CLEARANCE_RADII = 1.4;
/** The curve heights to try, as fractions of the distance, flattest first. */
const CURVE_HEIGHTS = range(0.025, 0.41, 0.025).flatMap((fraction) => [fraction, -fraction]);
/**
 * Penalties, expressed as extra curve height: for each pixel too close to a server, for each segment on a box, and for
 * leaving the view.
 */
const TOO_NEAR_COST = 20;
const CROSSED_BOX_COST = 12;
const OUTSIDE_COST = 2000;

/** Returns the best curved route, or null if the straight route is clear. */
export function detour(problem: DetourProblem): MessageRoute | null {
  const { from, to, tokens, radius } = problem;
  if (tokens.every((p) => distanceToSegment(p, from, to) >= radius * MIN_CLEARANCE_RADII)) return null;
  let best = { way: null as MessageRoute | null, cost: Infinity };
  for (const fraction of CURVE_HEIGHTS) {
    const route = curvedRoute(problem, fraction);
    // The remaining curves are even higher, so none of them can cost less.
    // `bow.height` is how far the curve bends away from the straight line.
    if (Math.abs(route.bow!.height) >= best.cost) break;
    const cost = costOf(route, problem);
    if (cost < best.cost) best = { way: route, cost };
  }
  return best.way;
}

/** Builds a curved route that points at the server's center when it ends. */
function curvedRoute({ from, to, edge }: DetourProblem, fraction: number): MessageRoute {
  const arrivalAngle = createRoute(from, to, 0).angle - Math.atan(4 * fraction);
  const end = { x: to.x - Math.cos(arrivalAngle) * edge, y: to.y - Math.sin(arrivalAngle) * edge };
  const span = Math.max(1, distance(from, end));
  return { ...createRoute(from, end, 0), bow: { height: fraction * span, span } };
}

function costOf(route: MessageRoute, { tokens, radius, boxes, frame }: DetourProblem): number {
  const clearance = radius * TOKEN_CLEARANCE_RADII;
  const segments = routeSegments(route);
  const clearanceShortfall = (p: Point) =>
    clearance - Math.min(clearance, ...segments.map(({ a, b }) => distanceToSegment(p, a, b)));
  const segmentsOnBoxes = segments.filter(({ b }) => boxes.some((box) => distanceToBox(b, box) === 0));
  const outsideCost = segments.some(({ b }) => distanceToBox(b, frame) > 0) ? OUTSIDE_COST : 0;
  return (
    Math.abs(route.bow!.height) +
    TOO_NEAR_COST * sum(tokens, clearanceShortfall) +
    CROSSED_BOX_COST * segmentsOnBoxes.length +
    outsideCost
  );
}

/** Reverses a curved route, so that a response follows the same path as its request. */
export function reverseDetour(route: MessageRoute): MessageRoute {
  const { length, angle, bow } = route;
  return {
    from: pointOnRoute(route, length),
    length,
    angle: angle + Math.PI,
    ...(bow && { bow: { ...bow, height: -bow.height } }),
  };
}
