/**
 * Assigns each server a slot: the space for its label, next to its icon and outside the ring of servers. A slot
 * overlaps no icon, partition band, caption or other slot. Slots are assigned before the text is known, so labels don't
 * move when roles change.
 */
import { cross, least, sum } from 'd3';
import {
  boxAround,
  boxCenter,
  boxesOverlap,
  boxContains,
  distance,
  distanceToBox,
  insetBox,
  overlapArea,
  segmentIntersectsBox,
  segmentDistanceToBox,
  type Box,
  type Point,
} from '#ui/geometry/plane.ts';
import { PARTITION_BAND_WIDTH, type PartitionBand } from '#ui/geometry/partition.ts';
import { SERVER_CLEARANCE_RADII } from './ring.ts';

export interface LabelSlot extends Box {
  /** The text's horizontal alignment within the slot. */
  readonly anchor: 'start' | 'end' | 'middle';
  /** Where the slot is relative to its server. Text that doesn't fill the slot stays close to the server. */
  readonly side: 'beside' | 'above' | 'below';
  /** 3 lines fit the role, a status and the votes; 2 fit the role and one of those; 1 fits only the role. */
  readonly lineCount: 0 | 1 | 2 | 3;
}

export interface LabelPlacementInput {
  /** The ids of the servers that need a label. */
  readonly ids: readonly number[];
  /** The servers whose labels need several lines, even if the label then covers a link. */
  readonly multilineIds?: readonly number[];
  /** The positions of all servers, indexed by id. Index 0 is unused. */
  readonly positions: readonly Point[];
  readonly serverRadius: number;
  readonly center: Point;
  /** The bounds of the cluster view. */
  readonly frame: Box;
  /** The boxes of captions, clients and tools. */
  readonly obstacles: readonly Box[];
  /** The strips that are drawn between the sides of a partition. */
  readonly partitionBands: readonly PartitionBand[];
  /** The centers of the clients. Labels avoid the lines from them to their servers if that costs no text. */
  readonly clientPositions?: readonly Point[];
  /** The font scale, which is 1 on a laptop. */
  readonly fontScale: number;
  /** The outlines around groups of servers run `outlineRadius` pixels from these segments. Labels try to avoid them. */
  readonly outlineCenterlines?: readonly { readonly a: Point; readonly b: Point }[];
  readonly outlineRadius?: number;
}

/** The height of one line of a label, at a font scale of 1. */
export const LABEL_LINE_HEIGHT = 19;
/** The share of a slot's unused height that goes above its text, which keeps the text close to the server. */
export const UNUSED_HEIGHT_SHARE_ABOVE = { below: 0, beside: 0.5, above: 1 } as const;
/** The widths to try, in pixels. The smallest fits the role label "Candidate". */
const SLOT_WIDTHS = [164, 140, 128, 118, 108, 94, 78];
/** A narrower slot has no room for a status line. */
const MIN_STATUS_WIDTH = 94;
const NO_SLOT: LabelSlot = { left: 0, top: 0, right: 0, bottom: 0, anchor: 'start', side: 'beside', lineCount: 0 };

/** The distance from the frame, and from the space around a server's icon, in pixels. */
const GAP = 3;
/** The distance to keep from a link, which lets most of a message glyph pass. */
const LINK_CLEARANCE = 9;
/** The width of the shortest role label, in pixels. */
const SHORT_LABEL_WIDTH = 60;

/** What makes one slot worse than another. Only the ratios matter. */
const COST = {
  missingLine: 45,
  missingPixelOfWidth: 0.4,
  /** Per server radius by which a slot beside its server is moved up or down. */
  shift: 30,
  below: 12,
  above: 38,
  facingCenter: 120,
  nearLink: 40,
  onClientLine: 40,
  onLink: 110,
  onOutline: 80,
  detached: 300,
  missingLineOfMultilineLabel: 160,
};

interface SlotSize {
  /** The width at a font scale of 1. */
  readonly nominalWidth: number;
  readonly lineCount: 1 | 2 | 3;
  readonly cost: number;
}

const SIZES: readonly SlotSize[] = cross(SLOT_WIDTHS, [3, 2, 1] as const, (nominalWidth, lineCount) => ({
  nominalWidth,
  lineCount,
  cost: COST.missingLine * (3 - lineCount) + COST.missingPixelOfWidth * (SLOT_WIDTHS[0]! - nominalWidth),
})).filter(({ nominalWidth, lineCount }) => lineCount === 1 || nominalWidth >= MIN_STATUS_WIDTH);

interface SlotCandidate {
  readonly slot: LabelSlot;
  /** The cost of the slot's size and side. */
  readonly baseCost: number;
  /** The cost including the slot's surroundings, or null until it is needed. */
  totalCost: number | null;
}

/** Returns the slots, indexed by server id. A server that needs no label or has no room gets a slot with 0 lines. */
export function placeServerLabels(input: LabelPlacementInput): LabelSlot[] {
  const slots = input.positions.map(() => NO_SLOT);
  const finders = input.ids.map((id) => ({ id, findSlot: createSlotFinder(id, input) }));
  // All labels grow together, so that a large one doesn't crowd out its neighbor.
  for (const maxWidth of SLOT_WIDTHS.toReversed())
    for (const { id, findSlot } of finders) {
      const takenSlots = slots.filter(({ lineCount }, other) => other !== id && lineCount > 0);
      slots[id] = findSlot(maxWidth, takenSlots) ?? slots[id]!;
    }
  return slots;
}

/** The width of a slot that has only a vote, or the vote boxes of five servers. */
const VOTE_SLOT_WIDTH = 62;
/** A slot for votes may cover the timer ring of its server, which it treats as smaller by these factors. */
const VOTE_SLOT_CLOSENESS = [1, 0.7];

/**
 * Votes are always drawn. This returns `slots`, in which each of `input.ids` that has no room gets the small slot that
 * covers the least. A slot of one line gives way to a free, narrow one of two lines, so that a candidate keeps its role.
 */
export function withVoteSlots(slots: readonly LabelSlot[], input: LabelPlacementInput): readonly LabelSlot[] {
  const { ids, positions, serverRadius, frame, obstacles } = input;
  const voteSlots = [...slots];
  const icons = positions.slice(1).map((p) => boxAround(p, { width: 2.2 * serverRadius, height: 2.2 * serverRadius }));
  const size: SlotSize = { nominalWidth: VOTE_SLOT_WIDTH, lineCount: 1, cost: 0 };
  for (const id of ids.filter((id) => slots[id]!.lineCount === 0)) {
    const server = positions[id]!;
    const peers = positions.filter((_, other) => other !== 0 && other !== id);
    const taken = [...icons, ...obstacles, ...voteSlots];
    const candidates = VOTE_SLOT_CLOSENESS.flatMap((factor) =>
      candidatesAround(server, size, { ...input, serverRadius: factor * serverRadius }),
    ).filter(({ slot }) => boxContains(frame, slot));
    const costOf = ({ slot, baseCost }: SlotCandidate): number =>
      baseCost + sum(taken, (box) => overlapArea(slot, box)) + (looksAttached(slot, server, peers) ? 0 : COST.detached);
    voteSlots[id] = least(candidates, costOf)?.slot ?? NO_SLOT;
  }
  const nominalWidth = Math.max(SLOT_WIDTHS.at(-1)!, (VOTE_SLOT_WIDTH * (positions.length - 1)) / 5);
  for (const id of ids.filter((id) => slots[id]!.lineCount === 1)) {
    const taken = [...slots, ...voteSlots].filter((slot) => slot !== slots[id]);
    const candidates = candidatesAround(positions[id]!, { nominalWidth, lineCount: 2, cost: 0 }, input).filter(
      (candidate) =>
        !taken.some((box) => boxesOverlap(candidate.slot, box)) &&
        totalCostOf(id, candidate, input) - candidate.baseCost < COST.onLink,
    );
    voteSlots[id] = least(candidates, (candidate) => totalCostOf(id, candidate, input))?.slot ?? slots[id]!;
  }
  return voteSlots;
}

/** Returns the area that a slot for votes may fill. "voted for S1" is wider than the smallest slot. */
export function voteBoxOf({ left, right, top, bottom }: LabelSlot, fontScale: number): Box {
  const overflow = Math.max(0, SLOT_WIDTHS.at(-1)! * fontScale - (right - left));
  return { left: left - overflow, right: right + overflow, top, bottom };
}

/** Returns the line of a slot that is closest to the slot's server. */
export function labelLineClosestToServer({ left, right, top, bottom, side, lineCount }: LabelSlot): Box {
  const height = (bottom - top) / lineCount;
  const lineTop = top + (bottom - top - height) * UNUSED_HEIGHT_SHARE_ABOVE[side];
  return { left, right, top: lineTop, bottom: lineTop + height };
}

/**
 * Returns a function that finds a server's best free slot up to a width. A server has about 300 candidates, and the
 * search skips most of them, because their size or side already costs more than the best slot so far.
 */
function createSlotFinder(id: number, input: LabelPlacementInput) {
  const candidatesBySize = new Map<SlotSize, readonly SlotCandidate[]>();
  return (maxWidth: number, takenSlots: readonly Box[]): LabelSlot | undefined => {
    let best: LabelSlot | undefined;
    let lowestCost = Infinity;
    for (const size of SIZES) {
      if (size.nominalWidth > maxWidth || size.cost >= lowestCost) continue;
      if (!candidatesBySize.has(size)) candidatesBySize.set(size, candidatesAround(input.positions[id]!, size, input));
      for (const candidate of candidatesBySize.get(size)!) {
        const { slot, baseCost } = candidate;
        if (baseCost >= lowestCost || takenSlots.some((taken) => boxesOverlap(slot, taken))) continue;
        candidate.totalCost ??= totalCostOf(id, candidate, input);
        if (candidate.totalCost >= lowestCost) continue;
        best = slot;
        lowestCost = candidate.totalCost;
      }
    }
    return best;
  };
}

/** Returns Infinity for a slot that the server couldn't have even if there were no other labels. */
function totalCostOf(id: number, { slot, baseCost }: SlotCandidate, input: LabelPlacementInput): number {
  if (!isFree(slot, input)) return Infinity;
  const { positions, center, serverRadius, multilineIds = [], outlineCenterlines = [], outlineRadius = 0 } = input;
  const server = positions[id]!;
  const peers = positions.filter((_, other) => other !== 0 && other !== id);
  if (!looksAttached(slot, server, peers)) return Infinity;
  const facesCenter = distance(boxCenter(slot), center) < distance(server, center) - serverRadius;
  const isNearLink = (gap: number) => peers.some((peer) => segmentIntersectsBox(server, peer, slot, gap));
  const isOnClientLine = input.clientPositions?.some((client) => segmentIntersectsBox(client, server, slot));
  const isOnOutline = outlineCenterlines.some(({ a, b }) => segmentDistanceToBox(a, b, slot) < outlineRadius);
  return (
    baseCost +
    (facesCenter ? COST.facingCenter : 0) +
    (isNearLink(LINK_CLEARANCE) ? COST.nearLink : 0) +
    (isNearLink(0) ? COST.onLink : 0) +
    (isOnClientLine ? COST.onClientLine : 0) +
    (isOnOutline ? COST.onOutline : 0) +
    (multilineIds.includes(id) ? COST.missingLineOfMultilineLabel * (3 - slot.lineCount) : 0)
  );
}

function isFree(slot: LabelSlot, input: LabelPlacementInput): boolean {
  const { positions, serverRadius, frame, obstacles, partitionBands } = input;
  return (
    boxContains(insetBox(frame, GAP), slot) &&
    !obstacles.some((box) => boxesOverlap(slot, box)) &&
    positions.every((p, id) => id === 0 || distanceToBox(p, slot) >= serverRadius * MIN_DISTANCE_RADII) &&
    !partitionBands.some(({ a, b }) => segmentIntersectsBox(a, b, slot, PARTITION_BAND_WIDTH / 2 + GAP))
  );
}

/**
 * The least distance from a server's center to a slot, in server radii. Only a slot below the server comes this close,
 * because no icon extends as far down as the leader's crown extends up.
 */
const MIN_DISTANCE_RADII = 1.55;

/** Whether a reader would associate the slot with its server, because no other server is clearly closer to the text. */
function looksAttached({ left, right, top, bottom, anchor }: LabelSlot, server: Point, peers: readonly Point[]) {
  const spareWidth = Math.max(0, right - left - SHORT_LABEL_WIDTH);
  const leftInset = anchor === 'start' ? 0 : anchor === 'end' ? spareWidth : spareWidth / 2;
  const shortLabel = { left: left + leftInset, right: right - spareWidth + leftInset, top, bottom };
  const ownDistance = distanceToBox(server, shortLabel);
  return peers.every((peer) => distanceToBox(peer, shortLabel) > ownDistance * 0.9);
}

function candidatesAround(
  { x, y }: Point,
  size: SlotSize,
  { serverRadius, fontScale }: LabelPlacementInput,
): SlotCandidate[] {
  const { nominalWidth, lineCount } = size;
  const [width, height] = [nominalWidth * fontScale, lineCount * LABEL_LINE_HEIGHT * fontScale];
  const horizontalGap = serverRadius * SERVER_CLEARANCE_RADII + 2 * GAP;
  const gapBelow = serverRadius * MIN_DISTANCE_RADII + 1;
  // A slot above or below the server reaches this far past its center, and extends to one side.
  const overhang = 0.25 * serverRadius;
  const candidate = (
    left: number,
    top: number,
    anchor: LabelSlot['anchor'],
    side: LabelSlot['side'],
    cost: number,
  ) => ({
    slot: { left, top, right: left + width, bottom: top + height, anchor, side, lineCount },
    baseCost: cost + size.cost,
    totalCost: null,
  });
  const beside = [0, -0.5, 0.5, -1, 1].flatMap((shift) => {
    const [top, cost] = [y - height / 2 + shift * serverRadius, COST.shift * Math.abs(shift)];
    return [
      candidate(x + horizontalGap, top, 'start', 'beside', cost),
      candidate(x - horizontalGap - width, top, 'end', 'beside', cost),
    ];
  });
  const belowOrAbove = (['below', 'above'] as const).flatMap((side) => {
    const top = side === 'below' ? y + gapBelow : y - serverRadius * SERVER_CLEARANCE_RADII - height;
    return [
      candidate(x - width / 2, top, 'middle', side, COST[side]),
      candidate(x - overhang, top, 'start', side, COST[side]),
      candidate(x + overhang - width, top, 'end', side, COST[side]),
    ];
  });
  return [...beside, ...belowOrAbove];
}
