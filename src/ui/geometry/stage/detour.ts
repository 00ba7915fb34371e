/** The way from a client to a server bows around the other servers: through one of them, it would seem to end there. */
import { range, sum } from 'd3';
import { type Box, distance, distanceToBox, distanceToSegment, type Point } from '../plane.ts';
import { TOKEN_CLEARANCE_RADII } from './ring.ts';
import { routeSegments, pointOnRoute, createRoute, type MessageRoute } from './routes.ts';

export interface DetourProblem {
  readonly from: Point;
  /** The middle of the server, and how far from it the way ends. */
  readonly to: Point;
  readonly edge: number;
  /** The other servers. */
  readonly tokens: readonly Point[];
  readonly radius: number;
  /** Words, tools and other clients: rather not through them. */
  readonly boxes: readonly Box[];
  readonly frame: Box;
}

/** In radii: a straight way that is nearer to a server touches its timer ring. */
const TOUCHES = 1.4;
/** Heights of bows that are tried, as shares of the distance, the lowest first. */
const BOWS = range(0.025, 0.41, 0.025).flatMap((share) => [share, -share]);
/** In pixels of height: what each pixel too near a server costs, each piece that lies on a box, and leaving the stage. */
const TOO_NEAR = 20;
const CROSSED = 12;
const OUTSIDE = 2000;

/** Null where the straight way is free. */
export function detour(problem: DetourProblem): MessageRoute | null {
  const { from, to, tokens, radius } = problem;
  if (tokens.every((p) => distanceToSegment(p, from, to) >= radius * TOUCHES)) return null;
  let best = { way: null as MessageRoute | null, cost: Infinity };
  for (const share of BOWS) {
    const way = bowed(problem, share);
    // All that follow are higher still.
    if (Math.abs(way.bow!.height) >= best.cost) break;
    const cost = costOf(way, problem);
    if (cost < best.cost) best = { way, cost };
  }
  return best.way;
}

/** It ends where it heads for the middle of the server. */
function bowed({ from, to, edge }: DetourProblem, share: number): MessageRoute {
  const arriving = createRoute(from, to, 0).angle - Math.atan(4 * share);
  const end = { x: to.x - Math.cos(arriving) * edge, y: to.y - Math.sin(arriving) * edge };
  const span = Math.max(1, distance(from, end));
  return { ...createRoute(from, end, 0), bow: { height: share * span, span } };
}

function costOf(way: MessageRoute, { tokens, radius, boxes, frame }: DetourProblem): number {
  const reach = radius * TOKEN_CLEARANCE_RADII;
  const pieces = routeSegments(way);
  const tooNear = (p: Point) => reach - Math.min(reach, ...pieces.map(({ a, b }) => distanceToSegment(p, a, b)));
  const crossed = pieces.filter(({ b }) => boxes.some((box) => distanceToBox(b, box) === 0));
  const outside = pieces.some(({ b }) => distanceToBox(b, frame) > 0) ? OUTSIDE : 0;
  return Math.abs(way.bow!.height) + TOO_NEAR * sum(tokens, tooNear) + CROSSED * crossed.length + outside;
}

/** The same bow from its other end: the answer comes the way that the request went. */
export function reverseDetour(way: MessageRoute): MessageRoute {
  const { length, angle, bow } = way;
  return {
    from: pointOnRoute(way, length),
    length,
    angle: angle + Math.PI,
    ...(bow && { bow: { ...bow, height: -bow.height } }),
  };
}
