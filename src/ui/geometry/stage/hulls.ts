/** The outline around a group of servers: a band from one to the next, in the order in which they stand around the ring. */
import { maxIndex, type Path, sort } from 'd3';
import { newPath } from '../paths.ts';
import { distance, distanceToSegment, type Point } from '../plane.ts';

interface HullProblem {
  readonly members: readonly Point[];
  /** All others: none of them may lie within the outline. */
  readonly strangers: readonly Point[];
  readonly centre: Point;
  /** From the middle of a member to the outline. */
  readonly reach: number;
  /** From the middle of a stranger to what is its own. */
  readonly clearance: number;
}

/** From so many members on an outline says less than a list. */
const MOST = 5;

/** The ways from one member to the next, along which the outline runs. */
export function hullSpine({ members, strangers, centre }: Pick<HullProblem, 'members' | 'strangers' | 'centre'>) {
  const around = inOrder(members, centre);
  const next = strangers.length === 0 ? [...around.slice(1), ...around.slice(0, 1)] : around.slice(1);
  return next.map((b, i) => ({ a: around[i]!, b }));
}

/** As a path; '' where it would enclose a stranger, or too many. */
export function hullPath({ members, strangers, centre, reach, clearance }: HullProblem): string {
  if (members.length === 0 || members.length > MOST) return '';
  const around = inOrder(members, centre);
  // Who has everybody in it goes all the way round.
  if (strangers.length === 0 && around.length > 2) return closed(around, reach);
  const isClear = around.every((a, i) => {
    const b = around[i + 1] ?? a;
    return strangers.every((p) => distanceToSegment(p, a, b) >= reach + clearance);
  });
  return isClear ? open(around, reach) : '';
}

/** Clockwise, beginning behind the widest gap. */
function inOrder(members: readonly Point[], centre: Point): readonly Point[] {
  const angle = ({ x, y }: Point) => Math.atan2(y - centre.y, x - centre.x);
  const around = sort(members, angle);
  const gapAfter = (p: Point, i: number) =>
    (angle(around[(i + 1) % around.length]!) - angle(p) + 2 * Math.PI) % (2 * Math.PI);
  const begin = maxIndex(around, (p, i) => gapAfter(p, i)) + 1;
  return [...around.slice(begin), ...around.slice(0, begin)];
}

/** Along one side, around the last, and back along the other. */
function open(line: readonly Point[], reach: number): string {
  const path = newPath();
  const [first] = line;
  if (line.length === 1) return circle(path, first!, reach);
  side(path, line, reach);
  side(path, line.toReversed(), reach);
  path.closePath();
  return path.toString();
}

function circle(path: Path, { x, y }: Point, reach: number): string {
  path.arc(x, y, reach, 0, 2 * Math.PI);
  return path.toString();
}

/** To the left of the way along the line, with half a circle around its end. */
function side(path: Path, line: readonly Point[], reach: number): void {
  line.forEach((p, i) => {
    const [before, after] = [line[i - 1], line[i + 1]];
    if (!before) {
      const { x, y } = normal(p, after!);
      to(path, { x: p.x + x * reach, y: p.y + y * reach });
    } else if (after) corner(path, before, p, after, reach);
    else arcAround(path, p, normal(before, p), normal(p, before), reach);
  });
}

/** Rounded where the line turns away, pointed where it turns towards this side. */
function corner(path: Path, before: Point, p: Point, after: Point, reach: number): void {
  const [a, b] = [normal(before, p), normal(p, after)];
  const turn = a.x * b.y - a.y * b.x;
  if (turn >= 0) return arcAround(path, p, a, b, reach);
  const both = { x: a.x + b.x, y: a.y + b.y };
  const share = reach / (1 + a.x * b.x + a.y * b.y);
  to(path, { x: p.x + both.x * share, y: p.y + both.y * share });
}

function closed(ring: readonly Point[], reach: number): string {
  const path = newPath();
  ring.forEach((p, i) => {
    const before = ring.at(i - 1)!;
    const after = ring[(i + 1) % ring.length]!;
    corner(path, before, p, after, reach);
  });
  path.closePath();
  return path.toString();
}

/** Of length 1, to the left of whoever goes from a to b clockwise: outwards. */
function normal(a: Point, b: Point): Point {
  const length = distance(a, b) || 1;
  return { x: (b.y - a.y) / length, y: (a.x - b.x) / length };
}

/** The first step begins the path. */
function to(path: Path, { x, y }: Point): void {
  if (path.toString() === '') path.moveTo(x, y);
  else path.lineTo(x, y);
}

function arcAround(path: Path, { x, y }: Point, from: Point, to: Point, reach: number): void {
  path.arc(x, y, reach, Math.atan2(from.y, from.x), Math.atan2(to.y, to.x));
}
