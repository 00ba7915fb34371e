/** Finds a position for a few buttons next to `ownerBox`, the box of the item that they belong to. */
import { cumsum, max, range, sort } from 'd3';
import { boxesOverlap, distanceBetweenBoxes, distanceToBox, type Box } from '../plane.ts';
import type { LabelSlot } from './server-labels.ts';

interface Size {
  readonly width: number;
  readonly height: number;
}

interface ButtonPlacementInput {
  readonly ownerBox: Box;
  /** The edge of `ownerBox` that the buttons align with. */
  readonly anchor: LabelSlot['anchor'];
  readonly buttons: readonly Size[];
  /** The gap between buttons, and between the buttons and `ownerBox`. */
  readonly gap: number;
  readonly isFree: (box: Box) => boolean;
  /** Returns a penalty for a free position, expressed as extra distance in pixels. */
  readonly penalty: (box: Box) => number;
}

/** The maximum distance from `ownerBox`. Any farther, and the buttons wouldn't seem to belong to it. */
const MAX_DISTANCE = 84;
/** The maximum distance from `ownerBox` to the center of the buttons, so that a long row can't trail off to one side. */
const MAX_CENTER_DISTANCE = 160;
const STEP = 12;
/** The penalties for an extra row and for a position above `ownerBox`, expressed as extra distance in pixels. */
const EXTRA_ROW_COST = 30;
const ABOVE_COST = 24;

/** Returns the best box for the buttons, which wrap inside it. Returns null if no position is free. */
export function placeButtons(input: ButtonPlacementInput): Box | null {
  const { isFree, penalty } = input;
  let best: Candidate | null = null;
  // Try the cheapest positions first, so that most positions never need a collision check.
  for (const candidate of sort(candidatesFor(input), ({ cost }) => cost)) {
    if (best && best.cost <= candidate.cost) break;
    if (!isFree(candidate.box)) continue;
    const cost = candidate.cost + penalty(candidate.box);
    if (!best || cost < best.cost) best = { ...candidate, cost };
  }
  return best?.box ?? null;
}

interface Candidate {
  readonly box: Box;
  readonly cost: number;
}

function candidatesFor({ ownerBox, anchor, buttons, gap }: ButtonPlacementInput): Candidate[] {
  return wrappedSizes(buttons, gap).flatMap(({ width, height }, extraRows) => {
    const lefts = {
      start: ownerBox.left,
      middle: (ownerBox.left + ownerBox.right - width) / 2,
      end: ownerBox.right - width,
    };
    const tops = [
      ...range(ownerBox.bottom + gap, ownerBox.bottom + MAX_DISTANCE, STEP),
      ...range(ownerBox.top - gap - height, ownerBox.top - MAX_DISTANCE - height, -STEP),
      ...range(ownerBox.top, ownerBox.bottom - height, STEP),
    ];
    const maxSteps = Math.ceil((width + ownerBox.right - ownerBox.left + MAX_DISTANCE) / STEP);
    return tops.flatMap((top) =>
      range(-maxSteps, maxSteps + 1).flatMap((step) => {
        const left = lefts[anchor] + step * STEP;
        const box = { left, top, right: left + width, bottom: top + height };
        const distanceFromOwner = distanceBetweenBoxes(ownerBox, box);
        const middle = { x: left + width / 2, y: top + height / 2 };
        if (
          distanceFromOwner > MAX_DISTANCE ||
          distanceToBox(middle, ownerBox) > MAX_CENTER_DISTANCE ||
          boxesOverlap(box, ownerBox)
        )
          return [];
        return [
          {
            box,
            cost:
              distanceFromOwner +
              Math.abs(step * STEP) / 2 +
              (top < ownerBox.top ? ABOVE_COST : 0) +
              extraRows * EXTRA_ROW_COST,
          },
        ];
      }),
    );
  });
}

/** More rows would look like a menu. */
const MAX_ROWS = 2;

/** Returns the narrowest box for each number of rows, starting with one row. */
function wrappedSizes(buttons: readonly Size[], gap: number): Size[] {
  const rightEdges = cumsum(buttons, ({ width }) => width + gap);
  const widths = [
    ...new Set(buttons.flatMap((_, i) => [...rightEdges].slice(i).map((end) => end - (rightEdges[i - 1] ?? 0) - gap))),
  ];
  const height = max(buttons, (button) => button.height) ?? 0;
  const narrowestWidthByRows = new Map<number, number>();
  for (const width of widths.sort((a, b) => b - a)) {
    if (buttons.every((button) => button.width <= width)) narrowestWidthByRows.set(rowsIn(width, buttons, gap), width);
  }
  const allowedSizes = [...narrowestWidthByRows].filter(([rows]) => rows <= MAX_ROWS);
  return allowedSizes.map(([rows, width]) => ({ width, height: rows * (height + gap) - gap }));
}

function rowsIn(width: number, buttons: readonly Size[], gap: number): number {
  let [rows, rowWidth] = [1, -gap];
  for (const button of buttons) {
    rowWidth += gap + button.width;
    if (rowWidth <= width) continue;
    rows++;
    rowWidth = button.width;
  }
  return rows;
}
