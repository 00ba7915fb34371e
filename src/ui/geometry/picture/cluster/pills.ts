/** Places the pills: the buttons that stand for the messages that wait on a stage's links. */
import { cross, least, sum } from 'd3';
import { type Box, boxAround, boxContains, distanceToBox, insetBox, isInBox } from '../../plane.ts';
import { lineWidth, MIN_TEXT_SIZE } from '../text.ts';
import { type Disc, pointOnRoute, type Route } from './routes.ts';

export const PILL = { height: 52, twoLineHeight: 66, iconWidth: 60, menuWidth: 44 } as const;

export interface Pill {
  /** The share of the route that lies before the pill. */
  readonly fraction: number;
  /** Includes the room for the menu button. */
  readonly box: Box;
  /** The message's name, and its direction, such as "S1→S2". Each is '' if it doesn't fit. */
  readonly name: string;
  readonly ends: string;
  readonly coversOtherRoute: boolean;
}

/** The places along a route that are tried, best first. */
const FRACTIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
const GAP = 8;
/** Two pills on a level link fit above each other, if each moves this share of its height off its route. */
const SHIFT_SHARE = 0.4;
/** To keep its direction, a crowded pill may also move by these shares of its width. It still lies on its route. */
const SIDEWAYS_SHARES = [0, 0.15, -0.15, 0.3, -0.3];

type PillText = Pick<Pill, 'name' | 'ends'>;

export const pillWidth = (...lines: readonly string[]): number =>
  PILL.iconWidth + Math.max(...lines.map((line) => lineWidth(line, MIN_TEXT_SIZE, true))) + PILL.menuWidth;

/**
 * A pill has its direction if it then touches no other pill and no obstacle. It has its name too if most of the others
 * do. With `bounds`, the result is null for a pill that would cover something or leave them, even without text.
 */
export function placePills(
  messages: readonly ({ readonly route: Route } & PillText)[],
  obstacles: readonly Disc[],
  bounds?: Box,
): readonly (Pill | null)[] {
  function findPlace(
    i: number,
    { name, ends }: PillText,
    others: readonly (Pill | null)[],
  ): { readonly pill: Pill; readonly overlap: number } {
    const overlapOf = ({ box }: Pill): number =>
      (bounds && !boxContains(bounds, box) ? PILL.height : 0) +
      sum(obstacles, (disc) => Math.max(0, disc.radius - distanceToBox(disc, box))) +
      sum(others, (other) => (other ? depthOfOverlap(insetBox(other.box, -GAP), box) : 0));
    const coversRoute = (box: Box): boolean =>
      messages.some(({ route }, j) => j !== i && route.some((point) => isInBox(point, box)));
    const size = { width: pillWidth(name, ends), height: name ? PILL.twoLineHeight : PILL.height };
    const placesAt = (shift: number, sideways = 0): readonly Pill[] =>
      FRACTIONS.map((fraction) => {
        const { x, y } = pointOnRoute(messages[i]!.route, fraction);
        const box = boxAround({ x: x + sideways * size.width, y: y + shift * size.height }, size);
        return { fraction, name, ends, box, coversOtherRoute: coversRoute(box) };
      });
    const centered = placesAt(0);
    const sharesLink = centered.every(({ coversOtherRoute }) => coversOtherRoute);
    const candidates = sharesLink ? [...centered, ...placesAt(SHIFT_SHARE), ...placesAt(-SHIFT_SHARE)] : centered;
    const lacksRoomForEnds = ends !== '' && name === '' && candidates.every((candidate) => overlapOf(candidate) > 0);
    const offCenter = lacksRoomForEnds ? cross([0, SHIFT_SHARE, -SHIFT_SHARE], SIDEWAYS_SHARES, placesAt).flat() : [];
    // A pill on another message's route could be mistaken for that message, so it stays nearer to its sender.
    const ambiguityOf = (pill: Pill): number => (pill.coversOtherRoute ? 1 + Math.abs(pill.fraction - 0.25) : 0);
    const pill = least(
      [...candidates, ...offCenter],
      (candidate) => 1000 * overlapOf(candidate) + ambiguityOf(candidate),
    )!;
    return { pill, overlap: overlapOf(pill) };
  }
  function enlarge(smaller: readonly (Pill | null)[], textOf: (message: PillText) => PillText): (Pill | null)[] {
    const pills = [...smaller];
    for (const [i, message] of messages.entries()) {
      const { pill, overlap } = findPlace(i, textOf(message), pills.toSpliced(i, 1));
      if (overlap === 0) pills[i] = pill;
    }
    return pills;
  }
  const plainPills: (Pill | null)[] = [];
  for (const i of messages.keys()) {
    const { pill, overlap } = findPlace(i, { name: '', ends: '' }, plainPills);
    plainPills.push(bounds && overlap > GAP ? null : pill);
  }
  const directedPills = enlarge(plainPills, ({ ends }) => ({ name: '', ends }));
  const pills = enlarge(directedPills, (message) => message);
  const placed = pills.filter((pill) => pill !== null);
  return 2 * placed.filter(({ name }) => name !== '').length > placed.length ? pills : directedPills;
}

const depthOfOverlap = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top));
