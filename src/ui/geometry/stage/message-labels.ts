/** Where the words of a message stand beside its glyph, so that on its whole way they meet as little as possible. */
import { least, range } from 'd3';
import { boxesOverlap, distanceToBox, type Box, type Point } from '../plane.ts';
import { pointOnRoute, type MessageRoute } from './routes.ts';

interface Spot {
  /** From the middle of the glyph to the anchor of the text on its baseline. */
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
}
export interface MessageLabelPlacement extends Spot {
  /** The words go with the glyph along this part of its way; at its ends they would cover the tokens. */
  readonly first: number;
  readonly last: number;
}
interface Moving extends MessageLabelPlacement {
  /** On all of that part they meet neither tokens nor other words. */
  readonly isFree: boolean;
}

const HEIGHT = 14;
const STEEP = 0.34;
/** Pixels between two looks along the way. */
const STEP = 4;
export const messageLabelCandidates = {
  above: { x: 0, y: -23, anchor: 'middle' },
  below: { x: 0, y: 33, anchor: 'middle' },
  right: { x: 20, y: -12, anchor: 'start' },
  left: { x: -20, y: -12, anchor: 'end' },
  lowerRight: { x: 20, y: 22, anchor: 'start' },
  lowerLeft: { x: -20, y: 22, anchor: 'end' },
} as const satisfies Record<string, Spot>;

/** The line itself decides which spots are free of it; of those the one that meets the fewest tokens and labels. */
export function placeMessageLabel(
  way: MessageRoute,
  width: number,
  tokens: readonly Point[],
  reach: number,
  boxes: readonly Box[],
): Moving {
  const slope = Math.tan(way.angle);
  const free: readonly Spot[] =
    Math.abs(slope) < STEEP
      ? [messageLabelCandidates.above, messageLabelCandidates.below]
      : slope > 0
        ? [messageLabelCandidates.right, messageLabelCandidates.lowerLeft]
        : [messageLabelCandidates.left, messageLabelCandidates.lowerRight];
  const met = (spot: Spot) => {
    let count = 0;
    for (const share of [0.15, 0.35, 0.5, 0.65, 0.85]) {
      const box = messageLabelBox(pointOnRoute(way, way.length * share), spot, width);
      count += boxes.filter((other) => boxesOverlap(box, other)).length;
      count += tokens.filter((token) => distanceToBox(token, box) < reach).length;
    }
    return count;
  };
  const spot = least(free, met)!;
  const clear = (along: number, of: readonly Box[] = []) => {
    const box = messageLabelBox(pointOnRoute(way, along), spot, width);
    return tokens.every((token) => distanceToBox(token, box) >= reach) && !of.some((other) => boxesOverlap(box, other));
  };
  const half = way.length / 2;
  let first = 0;
  while (first < half && !clear(first)) first += STEP;
  let last = way.length;
  while (last > half && !clear(last)) last -= STEP;
  [first, last] = [Math.min(first, half), Math.max(last, half)];
  const isFree = range(first, last + STEP, STEP).every((along) => clear(Math.min(along, last), boxes));
  return { ...spot, first, last, isFree };
}

/** What words of this width cover beside a glyph at p. */
export function messageLabelBox(p: Point, { x, y, anchor }: Spot, width: number): Box {
  const left = p.x + x - (anchor === 'start' ? 0 : anchor === 'end' ? width : width / 2);
  return { left, right: left + width, top: p.y + y - HEIGHT, bottom: p.y + y + 3 };
}
