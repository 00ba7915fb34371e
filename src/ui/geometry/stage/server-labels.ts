/**
 * The space for a server's label, next to its icon and outside the ring. A slot overlaps no icon, partition band,
 * caption or other slot. Slots are assigned before the text is known, so labels don't move when roles change.
 */
import {
  pointBetween,
  boxesOverlap,
  boxContains,
  distanceToBox,
  segmentIntersectsBox,
  segmentDistanceToBox,
  type Box,
  type Point,
} from '../plane.ts';
import type { PartitionBand } from './partition.ts';
import { SERVER_CLEARANCE_RADII } from './ring.ts';

export interface LabelSlot extends Box {
  /** The text's alignment within the slot. */
  readonly anchor: 'start' | 'end' | 'middle';
  /**
   * What fits: 3 for the role, a status line and the votes; 2 for the role and one of those; 1 for only the role; 0 for
   * nothing.
   */
  readonly lineCount: 0 | 1 | 2 | 3;
}

interface LabelPlacementInput {
  /** The ids of the servers that need a label. */
  readonly ids: readonly number[];
  /** The positions of all servers, indexed by id. Index 0 is unused. */
  readonly positions: readonly Point[];
  readonly serverRadius: number;
  readonly center: Point;
  readonly rx: number;
  readonly ry: number;
  /** The bounds of the cluster view. */
  readonly frame: Box;
  /** The boxes of captions and tools. */
  readonly obstacles: readonly Box[];
  /** The strip that is drawn between the sides of a partition, or null if there is none. */
  readonly partitionBand: PartitionBand | null;
  /** The font scale, which is 1 on a desktop and less on a small screen. */
  readonly fontScale: number;
  /**
   * Group outlines run `outlineRadius` pixels from these segments. A label that overlaps an outline is moved if possible.
   */
  readonly outlineCenterlines?: readonly { readonly a: Point; readonly b: Point }[];
  readonly outlineRadius?: number;
  /** Whether to keep labels off their server's links. In a small view, messages would cover them. */
  readonly avoidsLinks?: boolean;
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly lineCount: 1 | 2 | 3;
}
/** The candidate sizes, from largest to smallest. */
const sizes: readonly Size[] = [
  { width: 152, height: 64, lineCount: 3 },
  { width: 124, height: 64, lineCount: 3 },
  { width: 104, height: 64, lineCount: 3 },
  { width: 124, height: 41, lineCount: 2 },
  { width: 104, height: 41, lineCount: 2 },
  { width: 88, height: 41, lineCount: 2 },
  { width: 88, height: 22, lineCount: 1 },
  { width: 80, height: 20, lineCount: 1 },
];
const NO_SLOT: LabelSlot = { left: 0, top: 0, right: 0, bottom: 0, anchor: 'start', lineCount: 0 };
const GAP = 6;
/** The minimum distance from a link to a label, in pixels. */
const LINE_GAP = 5;
/** The larger distance that applies with `avoidsLinks`, which lets a message glyph pass. */
const MESSAGE_GAP = 12;
/** The width of the shortest role label, in pixels. */
const SHORT_LABEL_WIDTH = 60;
/**
 * A label is clear of messages if its squared distance from the center, relative to the ring's radius, exceeds this.
 */
const OUTSIDE_RING_THRESHOLD = 0.8;
/** The search budget. It is enough to solve nine servers, but too small to cause a noticeable delay. */
const MAX_TRIALS = 3000;

/** Returns the slots, indexed by server id. A server that needs no label or has no room gets a slot with 0 lines. */
export function placeServerLabels(problem: LabelPlacementInput): LabelSlot[] {
  const slots = problem.positions.map(() => NO_SLOT);
  const sharedAttemptIndex = CLOSE_ATTEMPTS.findIndex((attempt) => placeAll(problem, attempt, slots));
  const distantIds = sharedAttemptIndex < 0 ? placeSmallest(problem, slots) : [];
  // An individual server may have room for a larger slot than the size that fits all servers.
  for (const id of problem.ids) {
    const currentSlot = slots[id]!;
    const betterAttempts =
      sharedAttemptIndex >= 0
        ? CLOSE_ATTEMPTS.slice(0, sharedAttemptIndex)
        : distantIds.includes(id)
          ? ATTEMPTS
          : CLOSE_ATTEMPTS;
    slots[id] =
      firstFreeSlot(problem, id, betterAttempts, slots, (slot) => boxesOverlap(slot, currentSlot)) ?? currentSlot;
  }
  const { outlineCenterlines = [], outlineRadius = 0 } = problem;
  const isClear = (slot: LabelSlot) =>
    outlineCenterlines.every(({ a, b }) => segmentDistanceToBox(a, b, slot) >= outlineRadius);
  const outsideAttempts = ATTEMPTS.filter(({ region }) => region !== 'anywhere');
  for (const id of problem.ids) {
    if (!isClear(slots[id]!)) slots[id] = firstFreeSlot(problem, id, outsideAttempts, slots, isClear) ?? slots[id]!;
  }
  return slots;
}

interface Attempt {
  readonly size: Size;
  /**
   * 'beside' is left or right of the icon and off its links. 'outward' is on the side that faces away from the ring.
   * 'outside' is on any side, but not inside the ring. 'far' is like 'outside', but allows a larger offset from the
   * icon.
   */
  readonly region: 'beside' | 'outward' | 'outside' | 'far' | 'anywhere';
}

const isClose = (where: Attempt['region']): boolean => where !== 'far' && where !== 'anywhere';

/**
 * The attempts, best first. A small label near its icon is better than a large one that is far away or among the
 * messages inside the ring.
 */
const ATTEMPTS: readonly Attempt[] = (['beside', 'outward', 'outside', 'far', 'anywhere'] as const).flatMap((region) =>
  sizes.filter(({ lineCount }) => region !== 'beside' || lineCount === 3).map((size) => ({ size, region })),
);
const CLOSE_ATTEMPTS = ATTEMPTS.filter(({ region }) => isClose(region));

/**
 * The fallback if not all labels fit near their icons. It gives every server the smallest size, so that no label
 * crowds out another, and returns the servers that still have no nearby slot.
 */
function placeSmallest(problem: LabelPlacementInput, slots: LabelSlot[]): readonly number[] {
  const smallestAttempts = ATTEMPTS.filter(({ size }) => size === sizes.at(-1));
  const closeAttempts = smallestAttempts.filter(({ region }) => isClose(region));
  if (!smallestAttempts.some((attempt) => !closeAttempts.includes(attempt) && placeAll(problem, attempt, slots)))
    for (const id of problem.ids) slots[id] = firstFreeSlot(problem, id, smallestAttempts, slots) ?? NO_SLOT;
  const distantIds: number[] = [];
  for (const id of problem.ids) {
    const slot = firstFreeSlot(problem, id, closeAttempts, slots);
    if (slot) slots[id] = slot;
    else distantIds.push(id);
  }
  return distantIds;
}

/**
 * Tries to place all labels with the same attempt, using a depth-first search that tries preferred positions first.
 */
function placeAll(problem: LabelPlacementInput, attempt: Attempt, slots: LabelSlot[]): boolean {
  let trials = 0;
  const place = (i: number): boolean => {
    const id = problem.ids[i];
    if (id === undefined) return true;
    for (const slot of candidates(problem, id, attempt)) {
      if (++trials > MAX_TRIALS) break;
      if (!isFree(problem, id, slot, slots)) continue;
      slots[id] = slot;
      if (place(i + 1)) return true;
    }
    slots[id] = NO_SLOT;
    return false;
  };
  return place(0);
}

function firstFreeSlot(
  problem: LabelPlacementInput,
  id: number,
  attempts: readonly Attempt[],
  slots: readonly LabelSlot[],
  isAcceptable: (slot: LabelSlot) => boolean = () => true,
): LabelSlot | null {
  for (const attempt of attempts)
    for (const slot of candidates(problem, id, attempt))
      if (isAcceptable(slot) && isFree(problem, id, slot, slots)) return slot;
  return null;
}

function isFree(problem: LabelPlacementInput, id: number, slot: LabelSlot, slots: readonly LabelSlot[]): boolean {
  const { positions, serverRadius, frame, obstacles, partitionBand } = problem;
  return (
    boxContains(frame, slot) &&
    !obstacles.some((box) => boxesOverlap(slot, box)) &&
    !(partitionBand && segmentIntersectsBox(partitionBand.a, partitionBand.b, slot, 10)) &&
    positions.every((p, other) => other === 0 || distanceToBox(p, slot) >= serverRadius * SERVER_CLEARANCE_RADII) &&
    looksAttached(positions, id, slot) &&
    slots.every((taken, other) => other === id || taken.lineCount === 0 || !boxesOverlap(slot, taken))
  );
}

/** Whether a reader would associate the slot with this server, because no other server is clearly closer to it. */
function looksAttached(positions: readonly Point[], id: number, slot: LabelSlot): boolean {
  const filledBox = filledPart(slot);
  const ownDistance = distanceToBox(positions[id]!, filledBox);
  return positions.every((p, other) => other === 0 || other === id || distanceToBox(p, filledBox) > ownDistance * 0.8);
}

/** Returns the part of a slot that even a short label fills. */
function filledPart({ left, right, top, bottom, anchor }: LabelSlot): Box {
  const spareWidth = Math.max(0, right - left - SHORT_LABEL_WIDTH);
  const leftInset = anchor === 'start' ? 0 : anchor === 'end' ? spareWidth : spareWidth / 2;
  return { left: left + leftInset, right: right - spareWidth + leftInset, top, bottom };
}

function candidates(problem: LabelPlacementInput, id: number, { size, region }: Attempt): LabelSlot[] {
  const { serverRadius, center, rx, ry, fontScale, avoidsLinks = false } = problem;
  const p = problem.positions[id]!;
  const [width, height] = [size.width * fontScale, size.height * fontScale];
  const clearance = serverRadius * SERVER_CLEARANCE_RADII + GAP;
  const centerDistance = Math.hypot(p.x - center.x, p.y - center.y) || 1;
  const [ux, uy] = [(p.x - center.x) / centerDistance, (p.y - center.y) / centerDistance];
  // Next to a server icon, the first two lines are centered vertically on the icon.
  const alignedTop = p.y - 21 * fontScale;
  const steps = isClose(region) ? [0, 0.5, 1] : [0, 0.5, 1, 1.5, 2];
  const shifts = steps.flatMap((step) => (step === 0 ? [0] : uy < 0 ? [-step, step] : [step, -step]));

  const slotsBeside = (right: boolean): LabelSlot[] =>
    shifts.map((shift) => {
      const top = alignedTop + shift * serverRadius;
      const left = right ? p.x + clearance : p.x - clearance - width;
      return slot(left, top, right ? 'start' : 'end');
    });
  // Text fills a slot from the top. Above a server icon, an empty third line would leave a gap between the text and the
  // icon.
  const looksDetached = (below: boolean, shift: number) =>
    Math.abs(shift * width) > clearance * 0.7 || (!below && size.lineCount === 3);
  const slotsAboveOrBelow = (below: boolean): LabelSlot[] =>
    [0, -0.2, 0.2, -0.35, 0.35, -0.7, 0.7]
      .filter((shift) => !isClose(region) || !looksDetached(below, shift))
      .map((shift) =>
        slot(p.x - width / 2 + shift * width, below ? p.y + clearance : p.y - clearance - height, 'middle'),
      );
  const slot = (left: number, top: number, anchor: LabelSlot['anchor']): LabelSlot => ({
    left,
    top,
    right: left + width,
    bottom: top + height,
    anchor,
    lineCount: size.lineCount,
  });

  const links = problem.positions.slice(1).filter((other) => other !== p);
  const isClear = (slot: LabelSlot, gap = avoidsLinks ? MESSAGE_GAP : LINE_GAP) =>
    !links.some((to) => segmentIntersectsBox(pointBetween(p, to, 0.1), to, slot, gap));

  const right = ux > -0.3;
  if (region === 'beside')
    return [...slotsBeside(right), ...(Math.abs(ux) <= 0.3 ? slotsBeside(!right) : [])].filter((slot) => isClear(slot));
  // Prefer positions that don't touch a link.
  const slotsOffLinks = slotsBeside(right).filter((slot) => isClear(slot, 0));
  const outwardSlots = [
    ...slotsOffLinks,
    ...slotsBeside(right),
    ...(Math.abs(ux) <= 0.3 ? slotsBeside(!right) : []),
    ...slotsAboveOrBelow(uy > 0),
  ];
  const surroundingSlots =
    region === 'outward' ? outwardSlots : [...outwardSlots, ...slotsBeside(!right), ...slotsAboveOrBelow(uy <= 0)];
  const allowedSlots = avoidsLinks ? surroundingSlots.filter((slot) => isClear(slot)) : surroundingSlots;
  const beyondRing = ({ left, right, top, bottom }: LabelSlot) =>
    (((left + right) / 2 - center.x) / rx) ** 2 + (((top + bottom) / 2 - center.y) / ry) ** 2 > OUTSIDE_RING_THRESHOLD;
  return region === 'anywhere' ? allowedSlots : allowedSlots.filter(beyondRing);
}
