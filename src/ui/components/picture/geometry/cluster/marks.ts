/** Places the marks of the messages that wait in an interactive picture's links. */
import { cross, range } from 'd3';
import type { PictureSize } from '#ui/geometry/picture-size.ts';
import {
  type Box,
  boxAround,
  boxContains,
  boxesOverlap,
  distance,
  distanceToBox,
  insetBox,
  isInBox,
  type Point,
} from '#ui/geometry/plane.ts';
import { lineHeightOf, lineWidth, MIN_TEXT_SIZE } from '../text.ts';
import { type Disc, pointOnRoute, type Route } from './routes.ts';

export const MARK_SIZE = 44;
/** A mark's shape leaves the corners of its box empty, so the box may reach this far into a server's or a cross's area. */
const TOLERANCE = 5;
/** These count a route's points. */
const USUAL_POSITION = 10;
const POSITION_STEP = 2;
/** On a short route, the usual position would be nearer to the recipient. */
const MAX_USUAL_SHARE = 0.34;

/** The least distance between a mark with text and any other. */
const TEXT_MARK_GAP = 10;
/** The shares of its route that are tried for a mark with text, best first. */
const TEXT_MARK_SHARES = [0.4, 0.33, 0.47, 0.26, 0.54, 0.19, 0.61, 0.68, 0.75];

export interface MarkRequest {
  readonly route: Route;
  /** Where the previous picture had this mark. */
  readonly earlierPosition?: number | undefined;
  /** The size of the mark with its text, if it should have one. */
  readonly sizeWithText?: PictureSize | undefined;
}

export interface PlacedMark {
  /** Counts the points of its route. */
  readonly position: number;
  readonly box: Box;
  readonly hasText: boolean;
}

/**
 * Returns null for a mark that has no room on its route. A mark keeps its earlier position, and a new one takes the first
 * that is free, from a fixed distance to its sender. Then the marks grow to hold their texts, where there is room
 * in the frame, outside the reserved boxes.
 */
export function placeMarks(
  requests: readonly MarkRequest[],
  obstacles: readonly Disc[],
  { frame, reservedBoxes }: { readonly frame: Box; readonly reservedBoxes: readonly Box[] },
): readonly (PlacedMark | null)[] {
  const marks: (PlacedMark | null)[] = requests.map(() => null);
  const isFree = ({ box, hasText }: PlacedMark, i: number): boolean =>
    marks.every(
      (other, j) => j === i || !other || !boxesOverlap(hasText ? insetBox(box, -TEXT_MARK_GAP) : box, other.box),
    ) && obstacles.every((disc) => distanceToBox(disc, box) >= disc.radius - (hasText ? 0 : TOLERANCE));
  function placeBare(i: number, positions: readonly number[]): void {
    const { route } = requests[i]!;
    const markAt = (position: number): PlacedMark => ({ position, box: markBoxAt(route[position]!), hasText: false });
    const position = positions.find((candidate) => candidate < route.length && isFree(markAt(candidate), i));
    if (position !== undefined) marks[i] = markAt(position);
  }
  function addText(i: number): void {
    const { route, earlierPosition, sizeWithText: size } = requests[i]!;
    if (!size || !marks[i]) return;
    const positions =
      marks[i].position === earlierPosition
        ? [earlierPosition]
        : TEXT_MARK_SHARES.map((share) => Math.round(share * (route.length - 1)));
    const maxShift = (size.width - MARK_SIZE) / 2;
    const candidates = cross(positions, [0, -maxShift / 2, maxShift / 2, -maxShift, maxShift], (position, shift) => {
      const { x, y } = route[position]!;
      return { position, box: boxAround({ x: x + shift, y }, size), hasText: true };
    }).filter(
      (mark) =>
        boxContains(frame, mark.box) && !reservedBoxes.some((box) => boxesOverlap(box, mark.box)) && isFree(mark, i),
    );
    // A mark that lies across another link could be taken for a message on it.
    const otherRoutes = requests.map((other) => other.route).filter((other) => !sharesLink(other, route));
    marks[i] =
      candidates.find(({ box }) => !otherRoutes.some((other) => other.some((point) => isInBox(point, box)))) ??
      candidates[0] ??
      marks[i];
  }
  requests.forEach(({ earlierPosition }, i) => placeBare(i, earlierPosition === undefined ? [] : [earlierPosition]));
  requests.forEach(
    ({ route }, i) => marks[i] ?? placeBare(i, range(usualPosition(route), route.length, POSITION_STEP)),
  );
  requests.forEach((_, i) => addText(i));
  return marks;
}

const sharesLink = (a: Route, b: Route): boolean => distance(pointOnRoute(a, 0.5), pointOnRoute(b, 0.5)) < MARK_SIZE;

export const markBoxAt = (center: Point): Box => boxAround(center, { width: MARK_SIZE, height: MARK_SIZE });

export const usualPosition = ({ length }: Route): number =>
  Math.min(USUAL_POSITION, Math.floor(MAX_USUAL_SHARE * length));

/** The text starts after the glyph and its arrowhead. */
export const MARK_TEXT_INSET = 60;
const TEXT_PADDING = { right: 12, y: 4 };

/** The first line is bold. */
export const sizeOfMarkWith = (lines: readonly string[]): PictureSize => ({
  width:
    MARK_TEXT_INSET + Math.max(...lines.map((line, i) => lineWidth(line, MIN_TEXT_SIZE, i === 0))) + TEXT_PADDING.right,
  height: lines.length * lineHeightOf(MIN_TEXT_SIZE) + 2 * TEXT_PADDING.y,
});
