/** Places the labels of the cluster picture next to the things they name, where they cover nothing. */
import { range } from 'd3';
import {
  type Box,
  boxAround,
  boxCenter,
  boxesOverlap,
  distance,
  distanceToBox,
  insetBox,
  type Point,
} from '../../plane.ts';
import { lineHeightOf, lineWidth, MIN_TEXT_SIZE, wrapText } from '../text.ts';
import { pointOnRoute, type Route } from './routes.ts';

export interface LabelLine {
  readonly text: string;
  readonly isBold?: boolean;
}

/** What a label names. It goes next to a symbol, beside one of several routes, or on one of several points. */
export type LabelSubject =
  | { readonly kind: 'symbol'; readonly box: Box; readonly preferredDirection: Point }
  | { readonly kind: 'routes'; readonly routes: readonly Route[] }
  | { readonly kind: 'points'; readonly points: readonly Point[] };

export interface LabelRequest<Line extends LabelLine> {
  readonly subject: LabelSubject;
  /** Most important first. If space is short, the last lines are left out. */
  readonly lines: readonly Line[];
}

export interface PlacedLabel<Line extends LabelLine> {
  readonly box: Box;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly size: number;
  /** A line that had to wrap appears once for each of its pieces. */
  readonly lines: readonly Line[];
}

export interface LabelSurroundings {
  readonly frame: Box;
  readonly symbols: readonly Box[];
  readonly routes: readonly Route[];
  readonly textSize: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The widths at which lines wrap, in multiples of the text size. They are tried in this order. */
const WRAP_WIDTHS = [13, 9, 6.8];
const ROUTE_CLEARANCE = 11;
const ROUTE_FRACTIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
const DIRECTIONS = range(32).map((i) => ({ x: Math.cos((i * Math.PI) / 16), y: Math.sin((i * Math.PI) / 16) }));

/** Earlier requests get the better places. The result has null for a label that fits nowhere. */
export function placeLabels<Line extends LabelLine>(
  requests: readonly LabelRequest<Line>[],
  surroundings: LabelSurroundings,
): readonly (PlacedLabel<Line> | null)[] {
  const takenBoxes: Box[] = [];
  return requests.map((request) => {
    const label = placeLabel(request, surroundings, takenBoxes);
    // The margin keeps two labels from reading as one.
    if (label !== null) takenBoxes.push(insetBox(label.box, -9));
    return label;
  });
}

function placeLabel<Line extends LabelLine>(
  { subject, lines: allLines }: LabelRequest<Line>,
  surroundings: LabelSurroundings,
  takenBoxes: readonly Box[],
): PlacedLabel<Line> | null {
  const { frame, symbols, routes, textSize } = surroundings;
  const obstacles = [...symbols, ...takenBoxes];
  const isFree = (box: Box): boolean =>
    !obstacles.some((other) => boxesOverlap(box, other)) &&
    !routes.some((route) => route.some((point) => distanceToBox(point, box) < ROUTE_CLEARANCE));
  // A label that is as close to something else as to its subject is misleading, so such a place is a last resort.
  const searches = [(box: Box) => isFree(box) && isUnambiguous(box, subject, surroundings), isFree];
  for (let lineCount = allLines.length; lineCount > 0; lineCount--)
    for (const accepts of searches)
      for (const { lines, size, extent } of formsOf(allLines.slice(0, lineCount), textSize)) {
        if (extent.width > frame.right - frame.left || extent.height > frame.bottom - frame.top) continue;
        const boxes = candidateCenters(subject, extent).map((center) => boxInFrame(center, extent, frame));
        const box = boxes.find(accepts);
        if (box) return { box, anchor: anchorOf(box, subject), size, lines };
      }
  return null;
}

/** Yields the ways to set some lines, from large and wide to small and narrow. */
function* formsOf<Line extends LabelLine>(unwrappedLines: readonly Line[], textSize: number) {
  for (const size of new Set([textSize, MIN_TEXT_SIZE])) {
    let previousLineCount = 0;
    for (const wrapWidth of WRAP_WIDTHS) {
      const lines = unwrappedLines.flatMap((line) => {
        // Names such as lastIncludedIndex stay in one piece.
        const wordWidths = line.text.split(' ').map((word) => lineWidth(word, size, line.isBold));
        const maxWidth = Math.max(wrapWidth * size, Math.min(WRAP_WIDTHS[0]! * size, Math.max(...wordWidths)));
        return wrapText(line.text, maxWidth, size, line.isBold).map((text) => ({ ...line, text }));
      });
      const width = Math.max(...lines.map(({ text, isBold }) => lineWidth(text, size, isBold)));
      if (lines.length > previousLineCount)
        yield { lines, size, extent: { width, height: lines.length * lineHeightOf(size) } };
      previousLineCount = lines.length;
    }
  }
}

/** Lists the places for a label's center, best first. */
function candidateCenters(subject: LabelSubject, { width, height }: Size): readonly Point[] {
  if (subject.kind === 'points') return subject.points;
  if (subject.kind === 'symbol') {
    const { box, preferredDirection } = subject;
    const center = boxCenter(box);
    const [reachX, reachY] = [(box.right - box.left + width) / 2 + 8, (box.bottom - box.top + height) / 2 + 1];
    const agreement = ({ x, y }: Point): number => x * preferredDirection.x + y * preferredDirection.y;
    return DIRECTIONS.toSorted((a, b) => agreement(b) - agreement(a)).map(({ x, y }) => {
      const stretch = 1 / Math.max(Math.abs(x), Math.abs(y));
      return { x: center.x + x * stretch * reachX, y: center.y + y * stretch * reachY };
    });
  }
  return [2, 16, 36].flatMap((gap) =>
    ROUTE_FRACTIONS.flatMap((fraction) =>
      subject.routes.flatMap((route) => {
        const [first, last, point] = [route[0]!, route.at(-1)!, pointOnRoute(route, fraction)];
        const length = distance(first, last) || 1;
        const normal = { x: (last.y - first.y) / length, y: (first.x - last.x) / length };
        const reach = ROUTE_CLEARANCE + gap + (Math.abs(normal.x) * width + Math.abs(normal.y) * height) / 2;
        // The side above the route comes first.
        const sides = normal.y <= 0 ? [reach, -reach] : [-reach, reach];
        return sides.map((side) => ({ x: point.x + normal.x * side, y: point.y + normal.y * side }));
      }),
    ),
  );
}

function boxInFrame({ x, y }: Point, extent: Size, frame: Box): Box {
  const clamp = (value: number, min: number, max: number, size: number): number =>
    Math.min(max - size / 2, Math.max(min + size / 2, value));
  const center = {
    x: clamp(x, frame.left, frame.right, extent.width),
    y: clamp(y, frame.top, frame.bottom, extent.height),
  };
  return boxAround(center, extent);
}

function isUnambiguous(box: Box, subject: LabelSubject, { symbols, routes }: LabelSurroundings): boolean {
  if (subject.kind === 'points') return true;
  if (subject.kind === 'symbol') {
    const ownDistance = distanceToBox(boxCenter(subject.box), box);
    return symbols.every((other) => other === subject.box || distanceToBox(boxCenter(other), box) > ownDistance + 12);
  }
  const distanceTo = (route: Route): number => Math.min(...route.map((point) => distanceToBox(point, box)));
  const ownDistance = Math.min(...subject.routes.map(distanceTo));
  return routes.every((route) => subject.routes.includes(route) || distanceTo(route) > ownDistance + 8);
}

/** Lines are aligned toward the symbol that they name. */
function anchorOf(box: Box, subject: LabelSubject): 'start' | 'middle' | 'end' {
  if (subject.kind !== 'symbol') return 'middle';
  const { x } = boxCenter(subject.box);
  return box.left >= x ? 'start' : box.right <= x ? 'end' : 'middle';
}
