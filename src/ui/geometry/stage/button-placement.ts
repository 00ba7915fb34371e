/** A place for a few buttons beside what they belong to. */
import { cumsum, max, range, sort } from 'd3';
import { boxesOverlap, distanceBetweenBoxes, distanceToBox, type Box } from '../plane.ts';
import type { LabelSlot } from './server-labels.ts';

interface Size {
  readonly width: number;
  readonly height: number;
}

interface BesideProblem {
  readonly home: Box;
  /** Along which edge of it the buttons are lined up. */
  readonly anchor: LabelSlot['anchor'];
  readonly buttons: readonly Size[];
  /** Between buttons, and between them and their home. */
  readonly gap: number;
  readonly isFree: (box: Box) => boolean;
  /** What speaks against a free place, in pixels. */
  readonly burden: (box: Box) => number;
}

/** Farther away they would not be read as belonging there. */
const FARTHEST = 84;
/** The same for their middle: a long row would lead away from its home. */
const MIDDLE = 160;
const STEP = 12;
/** What a row more, and a place above instead of below, are worth in pixels of the way. */
const ROW = 30;
const ABOVE = 24;

/** The box for all of them, which wrap in it; null where nothing is free. */
export function placeButtons(problem: BesideProblem): Box | null {
  const { isFree, burden } = problem;
  let best: Place | null = null;
  // Cheapest first: most places need no look at what stands there.
  for (const place of sort(places(problem), ({ cost }) => cost)) {
    if (best && best.cost <= place.cost) break;
    if (!isFree(place.box)) continue;
    const cost = place.cost + burden(place.box);
    if (!best || cost < best.cost) best = { ...place, cost };
  }
  return best?.box ?? null;
}

interface Place {
  readonly box: Box;
  readonly cost: number;
}

function places({ home, anchor, buttons, gap }: BesideProblem): Place[] {
  return wrapped(buttons, gap).flatMap(({ width, height }, row) => {
    const lefts = { start: home.left, middle: (home.left + home.right - width) / 2, end: home.right - width };
    const tops = [
      ...range(home.bottom + gap, home.bottom + FARTHEST, STEP),
      ...range(home.top - gap - height, home.top - FARTHEST - height, -STEP),
      ...range(home.top, home.bottom - height, STEP),
    ];
    const most = Math.ceil((width + home.right - home.left + FARTHEST) / STEP);
    return tops.flatMap((top) =>
      range(-most, most + 1).flatMap((step) => {
        const left = lefts[anchor] + step * STEP;
        const box = { left, top, right: left + width, bottom: top + height };
        const away = distanceBetweenBoxes(home, box);
        const middle = { x: left + width / 2, y: top + height / 2 };
        if (away > FARTHEST || distanceToBox(middle, home) > MIDDLE || boxesOverlap(box, home)) return [];
        return [{ box, cost: away + Math.abs(step * STEP) / 2 + (top < home.top ? ABOVE : 0) + row * ROW }];
      }),
    );
  });
}

/** More rows would look like a list. */
const MOST_ROWS = 2;

/** The narrowest box for each number of rows, one row first. */
function wrapped(buttons: readonly Size[], gap: number): Size[] {
  const ends = cumsum(buttons, ({ width }) => width + gap);
  const widths = [
    ...new Set(buttons.flatMap((_, i) => [...ends].slice(i).map((end) => end - (ends[i - 1] ?? 0) - gap))),
  ];
  const height = max(buttons, (button) => button.height) ?? 0;
  const narrowest = new Map<number, number>();
  for (const width of widths.sort((a, b) => b - a)) {
    if (buttons.every((button) => button.width <= width)) narrowest.set(rowsIn(width, buttons, gap), width);
  }
  const few = [...narrowest].filter(([rows]) => rows <= MOST_ROWS);
  return few.map(([rows, width]) => ({ width, height: rows * (height + gap) - gap }));
}

function rowsIn(width: number, buttons: readonly Size[], gap: number): number {
  let [rows, filled] = [1, -gap];
  for (const button of buttons) {
    filled += gap + button.width;
    if (filled <= width) continue;
    rows++;
    filled = button.width;
  }
  return rows;
}
