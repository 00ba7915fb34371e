/**
 * Where a server's words stand: outside the ring beside its token, so that no label meets a token, the band, a caption
 * or another label (design §13). Slots are planned without knowing the words, so they stay while roles change; the
 * words are then chosen to fit.
 */
import {
  pointBetween,
  boxesOverlap,
  boxContains,
  distanceToBox,
  segmentMeetsBox,
  segmentDistanceToBox,
  type Box,
  type Point,
} from '../plane.ts';
import type { PartitionBand } from './partition.ts';
import { TOKEN_CLEARANCE_RADII } from './ring.ts';

export interface LabelSlot extends Box {
  /** Where the text begins: at the left edge, at the right edge, or around the middle. */
  readonly anchor: 'start' | 'end' | 'middle';
  /** 3: role, line, ballots; 2: role and line (or ballots); 1: role alone; 0: no room for words. */
  readonly lines: 0 | 1 | 2 | 3;
}

interface LabelProblem {
  /** Of the servers that want a label, with their ids as index. */
  readonly ids: readonly number[];
  /** Of all tokens by id, slot 0 unused. */
  readonly positions: readonly Point[];
  readonly radius: number;
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** The whole stage. */
  readonly frame: Box;
  /** Captions and tools. */
  readonly obstacles: readonly Box[];
  readonly band: PartitionBand | null;
  /** 1 on a desk, less where type is smaller. */
  readonly scale: number;
  /** Outlines run along these segments, so many pixels beside them: words that lie on one go elsewhere, if they can. */
  readonly fences?: readonly { readonly a: Point; readonly b: Point }[];
  readonly fenceReach?: number;
  /** No words on the links of their server: on a small stage its messages would cover them. */
  readonly offLinks?: boolean;
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly lines: 1 | 2 | 3;
}
/** From the most generous to the least. */
const sizes: readonly Size[] = [
  { width: 152, height: 64, lines: 3 },
  { width: 124, height: 64, lines: 3 },
  { width: 104, height: 64, lines: 3 },
  { width: 124, height: 41, lines: 2 },
  { width: 104, height: 41, lines: 2 },
  { width: 88, height: 41, lines: 2 },
  { width: 88, height: 22, lines: 1 },
  { width: 80, height: 20, lines: 1 },
];
const NO_SLOT: LabelSlot = { left: 0, top: 0, right: 0, bottom: 0, anchor: 'start', lines: 0 };
const GAP = 6;
/** From a link to words, so that a message passes. */
const LINE_GAP = 5;
/** The same where the words are beside the way of each message. */
const MESSAGE_GAP = 12;
/** Pixels that the word of a role takes at least. */
const SHORT_LABEL = 60;
/** Beyond this share of the ring (squared) words are out of the way of messages. */
const OUTSIDE = 0.8;
/** Enough to find a way for nine servers, few enough never to be felt. */
const MOST_TRIALS = 3000;

/** Slots by server id; servers that want none, or for which there is no room, have one with no lines. */
export function placeServerLabels(problem: LabelProblem): LabelSlot[] {
  const slots = problem.positions.map(() => NO_SLOT);
  const common = CLOSE.findIndex((attempt) => placeAll(problem, attempt, slots));
  const astray = common < 0 ? placeLeast(problem, slots) : [];
  // What fits all may be less than what fits one at its place.
  for (const id of problem.ids) {
    const now = slots[id]!;
    const better = common >= 0 ? CLOSE.slice(0, common) : astray.includes(id) ? TRIES : CLOSE;
    slots[id] = firstFree(problem, id, better, slots, (slot) => boxesOverlap(slot, now)) ?? now;
  }
  const { fences = [], fenceReach = 0 } = problem;
  const isClear = (slot: LabelSlot) => fences.every(({ a, b }) => segmentDistanceToBox(a, b, slot) >= fenceReach);
  const outside = TRIES.filter(({ where }) => where !== 'anywhere');
  for (const id of problem.ids) {
    if (!isClear(slots[id]!)) slots[id] = firstFree(problem, id, outside, slots, isClear) ?? slots[id]!;
  }
  return slots;
}

interface Attempt {
  readonly size: Size;
  /**
   * beside: left or right of the token, and off its own links; outward: on the side of the token that looks away from the
   * ring; outside: not within the ring; far: the same, and so far along that it only just belongs to the token.
   */
  readonly where: 'beside' | 'outward' | 'outside' | 'far' | 'anywhere';
}

const isClose = (where: Attempt['where']): boolean => where !== 'far' && where !== 'anywhere';

/** Fewer words close to their token are better than more words that float, or that stand inside, where the messages fly. */
const TRIES: readonly Attempt[] = (['beside', 'outward', 'outside', 'far', 'anywhere'] as const).flatMap((where) =>
  sizes.filter(({ lines }) => where !== 'beside' || lines === 3).map((size) => ({ size, where })),
);
const CLOSE = TRIES.filter(({ where }) => isClose(where));

/** Where not all have room close by, each begins with the least, so that none crowds out its neighbour. Returns who has none. */
function placeLeast(problem: LabelProblem, slots: LabelSlot[]): readonly number[] {
  const least = TRIES.filter(({ size }) => size === sizes.at(-1));
  const close = least.filter(({ where }) => isClose(where));
  if (!least.some((attempt) => !close.includes(attempt) && placeAll(problem, attempt, slots)))
    for (const id of problem.ids) slots[id] = firstFree(problem, id, least, slots) ?? NO_SLOT;
  const astray: number[] = [];
  for (const id of problem.ids) {
    const slot = firstFree(problem, id, close, slots);
    if (slot) slots[id] = slot;
    else astray.push(id);
  }
  return astray;
}

/** Depth-first over the servers, preferred places first. */
function placeAll(problem: LabelProblem, attempt: Attempt, slots: LabelSlot[]): boolean {
  let trials = 0;
  const place = (i: number): boolean => {
    const id = problem.ids[i];
    if (id === undefined) return true;
    for (const slot of candidates(problem, id, attempt)) {
      if (++trials > MOST_TRIALS) break;
      if (!isFree(problem, id, slot, slots)) continue;
      slots[id] = slot;
      if (place(i + 1)) return true;
    }
    slots[id] = NO_SLOT;
    return false;
  };
  return place(0);
}

function firstFree(
  problem: LabelProblem,
  id: number,
  among: readonly Attempt[],
  slots: readonly LabelSlot[],
  wanted: (slot: LabelSlot) => boolean = () => true,
): LabelSlot | null {
  for (const attempt of among)
    for (const slot of candidates(problem, id, attempt))
      if (wanted(slot) && isFree(problem, id, slot, slots)) return slot;
  return null;
}

function isFree(problem: LabelProblem, id: number, slot: LabelSlot, slots: readonly LabelSlot[]): boolean {
  const { positions, radius, frame, obstacles, band } = problem;
  return (
    boxContains(frame, slot) &&
    !obstacles.some((box) => boxesOverlap(slot, box)) &&
    !(band && segmentMeetsBox(band.a, band.b, slot, 10)) &&
    positions.every((p, other) => other === 0 || distanceToBox(p, slot) >= radius * TOKEN_CLEARANCE_RADII) &&
    belongs(positions, id, slot) &&
    slots.every((taken, other) => other === id || taken.lines === 0 || !boxesOverlap(slot, taken))
  );
}

/** Words are read as those of the token that is nearest to them; a near tie is told apart by their side. */
function belongs(positions: readonly Point[], id: number, slot: LabelSlot): boolean {
  const words = surelyFilled(slot);
  const own = distanceToBox(positions[id]!, words);
  return positions.every((p, other) => other === 0 || other === id || distanceToBox(p, words) > own * 0.8);
}

/** The part of a slot in which even short words stand. */
function surelyFilled({ left, right, top, bottom, anchor }: LabelSlot): Box {
  const spare = Math.max(0, right - left - SHORT_LABEL);
  const before = anchor === 'start' ? 0 : anchor === 'end' ? spare : spare / 2;
  return { left: left + before, right: right - spare + before, top, bottom };
}

function candidates(problem: LabelProblem, id: number, { size, where }: Attempt): LabelSlot[] {
  const { radius, centre, rx, ry, scale, offLinks = false } = problem;
  const p = problem.positions[id]!;
  const [width, height] = [size.width * scale, size.height * scale];
  const reach = radius * TOKEN_CLEARANCE_RADII + GAP;
  const away = Math.hypot(p.x - centre.x, p.y - centre.y) || 1;
  const [ux, uy] = [(p.x - centre.x) / away, (p.y - centre.y) / away];
  // Beside the token the first two lines are centred on its middle.
  const level = p.y - 21 * scale;
  const steps = isClose(where) ? [0, 0.5, 1] : [0, 0.5, 1, 1.5, 2];
  const shifts = steps.flatMap((step) => (step === 0 ? [0] : uy < 0 ? [-step, step] : [step, -step]));

  const beside = (right: boolean): LabelSlot[] =>
    shifts.map((shift) => {
      const top = level + shift * radius;
      const left = right ? p.x + reach : p.x - reach - width;
      return slot(left, top, right ? 'start' : 'end');
    });
  // Words fill a slot from its top: above the token, an empty third line would lie between them.
  const floats = (below: boolean, shift: number) =>
    Math.abs(shift * width) > reach * 0.7 || (!below && size.lines === 3);
  const over = (below: boolean): LabelSlot[] =>
    [0, -0.2, 0.2, -0.35, 0.35, -0.7, 0.7]
      .filter((shift) => !isClose(where) || !floats(below, shift))
      .map((shift) => slot(p.x - width / 2 + shift * width, below ? p.y + reach : p.y - reach - height, 'middle'));
  const slot = (left: number, top: number, anchor: LabelSlot['anchor']): LabelSlot => ({
    left,
    top,
    right: left + width,
    bottom: top + height,
    anchor,
    lines: size.lines,
  });

  const links = problem.positions.slice(1).filter((other) => other !== p);
  const isClear = (slot: LabelSlot, gap = offLinks ? MESSAGE_GAP : LINE_GAP) =>
    !links.some((to) => segmentMeetsBox(pointBetween(p, to, 0.1), to, slot, gap));

  const right = ux > -0.3;
  if (where === 'beside')
    return [...beside(right), ...(Math.abs(ux) <= 0.3 ? beside(!right) : [])].filter((slot) => isClear(slot));
  // Close to a link is better than on it.
  const near = beside(right).filter((slot) => isClear(slot, 0));
  const outward = [...near, ...beside(right), ...(Math.abs(ux) <= 0.3 ? beside(!right) : []), ...over(uy > 0)];
  const around = where === 'outward' ? outward : [...outward, ...beside(!right), ...over(uy <= 0)];
  const all = offLinks ? around.filter((slot) => isClear(slot)) : around;
  const beyondRing = ({ left, right, top, bottom }: LabelSlot) =>
    (((left + right) / 2 - centre.x) / rx) ** 2 + (((top + bottom) / 2 - centre.y) / ry) ** 2 > OUTSIDE;
  return where === 'anywhere' ? all : all.filter(beyondRing);
}
