/**
 * Messages that a scenario leaves behind: sent before its last step, and no later one speaks of them. They lie in one pile
 * for each link, so that what the present step is about is seen.
 */
import { group, least, sum } from 'd3';
import { distance, distanceToBox, pointBetween, type Box, type Point } from '../../../geometry/plane.ts';
import { layOutQueues } from '../../../geometry/stage/message-queues.ts';
import { TOKEN_CLEARANCE_RADII } from '../../../geometry/stage/ring.ts';
import { pointOnRoute } from '../../../geometry/stage/routes.ts';
import { hasLeftScenario, type MessageInFlight, getCurrentStep, type State } from '../../../store/index.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { routeBetween } from '../layout/message-routes.ts';

export interface MessagePile {
  /** The lower id comes first. */
  readonly a: number;
  readonly b: number;
  readonly count: number;
  /** The message sent last. */
  readonly newest: number;
  readonly at: Point;
}

export const pileKey = ({ from, to }: Pick<MessageInFlight, 'from' | 'to'>): string =>
  from < to ? `${from} ${to}` : `${to} ${from}`;

/** Whatever was sent up to here is old; -1 where nobody tells a story, or the reader goes on with it alone. */
export function selectOldMessageCutoff(state: State): number {
  if (state.lesson !== null) return state.lesson.previousStepTime ?? -1;
  if (state.scenario === null || hasLeftScenario(state)) return -1;
  return state.scenario.story[getCurrentStep(state) - 1]?.moment.now ?? -1;
}

export function isOldMessage(
  { id, from, to, sentAt, deliverAt }: MessageInFlight,
  until: number,
  acts: readonly { readonly args: Readonly<Record<string, unknown>> }[],
): boolean {
  const waits = !Number.isFinite(deliverAt) && from !== 0 && to !== 0;
  return waits && sentAt <= until && !acts.some(({ args }) => args['message'] === id);
}

/** Half the width and the height of a pile, with some air. */
const REACH = { x: 20, y: 16 };
/** From the middle of a pile to that of a glyph. */
const APART = 31;
const SHARES = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8];
/** Beside the link, where glyphs leave no room on it; that costs as much as lying on one by so many pixels. */
const ASIDE = 28;
const COST = 6;
/** Worse than any glyph. */
const COVERED = 100;

export const boxOfPile = ({ at: { x, y } }: MessagePile): Box => ({
  left: x - REACH.x,
  right: x + REACH.x,
  top: y - REACH.y,
  bottom: y + REACH.y,
});

/** Each pile on its link or beside it, where it covers the least of tokens, words, glyphs and other piles. */
export function placePiles(
  old: readonly MessageInFlight[],
  others: readonly MessageInFlight[],
  arrangement: Arrangement,
): readonly MessagePile[] {
  const { positions, ring, texts } = arrangement;
  const ways = others.flatMap((message) => {
    const way = Number.isFinite(message.deliverAt) ? null : routeBetween(message, arrangement);
    return way ? [{ ...message, way, length: way.length }] : [];
  });
  const { stands } = layOutQueues(ways, 0);
  const taken = ways.map(({ id, way }) => pointOnRoute(way, way.length * stands.get(id)!));
  return [...group(old, pileKey).values()].map((pile) => {
    const { from, to } = pile[0]!;
    const [a, b] = [Math.min(from, to), Math.max(from, to)];
    const [one, other] = [positions[a]!, positions[b]!];
    const aside = ASIDE / (distance(one, other) || 1);
    const spots = [0, aside, -aside].flatMap((by) =>
      SHARES.map((share) => {
        const { x, y } = pointBetween(one, other, share);
        return { x: x - by * (other.y - one.y), y: y + by * (other.x - one.x), cost: by === 0 ? 0 : COST };
      }),
    );
    const covers = (at: (typeof spots)[number]) =>
      at.cost +
      COVERED *
        positions.slice(1).filter((token) => distance(token, at) < ring.radius * TOKEN_CLEARANCE_RADII + REACH.y)
          .length +
      COVERED * texts.filter((box) => distanceToBox(at, box) < REACH.x).length +
      sum(taken, (glyph) => Math.max(0, APART - distance(glyph, at)));
    const at = least(spots, covers)!;
    taken.push(at);
    return { a, b, count: pile.length, newest: pile.at(-1)!.id, at };
  });
}
