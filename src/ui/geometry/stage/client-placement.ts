/**
 * The position of a client in the cluster view. A single client goes in free space outside the ring, so that no server
 * has to move.
 */
import { range } from 'd3';
import type { PartitionBand } from './partition.ts';
import {
  boxesOverlap,
  distanceToBox,
  distanceToSegment,
  segmentIntersectsBox,
  type Box,
  type Point,
} from '../plane.ts';
import { SERVER_CLEARANCE_RADII, type RingLayout } from './ring.ts';

export interface ClientPlacement extends Box {
  readonly id: number;
  /** The box that shows the client's name. */
  readonly nameBox: Box;
  /** How many lines of status text fit. They go below the name, or next to it in a list. */
  readonly statusLineCount: 0 | 1 | 2;
  /**
   * Where the client's messages start and end. This is set only in a list, so that a message can't be mistaken for a
   * neighbor's.
   */
  readonly messageAnchor?: Point;
}

interface ClientPlacementInput {
  readonly ring: Pick<RingLayout, 'center' | 'rx' | 'ry' | 'serverRadius'>;
  readonly serverPositions: readonly Point[];
  readonly frame: Box;
  /** The boxes of labels, captions and tools. */
  readonly occupiedBoxes: readonly Box[];
  /** The strip that is drawn between the sides of a partition, or null if there is none. */
  readonly partitionBand: PartitionBand | null;
  /** Whether to use only the smallest size. */
  readonly compact: boolean;
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly nameBox: { readonly width: number; readonly height: number };
  /** The minimum distance from everything else. */
  readonly gap: number;
  /** The penalty for using this size, expressed as extra distance in pixels. */
  readonly cost: number;
}
/** The candidate sizes, from largest to smallest. */
const SIZES: readonly Size[] = [
  { width: 124, height: 62, nameBox: { width: 84, height: 38 }, gap: 12, cost: 0 },
  { width: 92, height: 47, nameBox: { width: 60, height: 25 }, gap: 6, cost: 80 },
  { width: 56, height: 24, nameBox: { width: 56, height: 24 }, gap: 4, cost: 500 },
];

const GRID_STEP = 12;
/** The clearance from a link, which is half a message glyph plus its offset from the link. */
const LINK_CLEARANCE = 17;
/**
 * The penalties for a server and for a label in the path of the client's messages, expressed as extra distance in
 * pixels.
 */
const SERVER_COST = 200;
const LABEL_COST = 60;

/** Returns null if there is no free position. */
export function placeClient(input: ClientPlacementInput): ClientPlacement | null {
  let best: Candidate | null = null;
  for (const size of input.compact ? SIZES.slice(-1) : SIZES) best = bestForSize(input, size, best);
  return best?.placement ?? null;
}

interface Candidate {
  readonly placement: ClientPlacement;
  readonly cost: number;
}

/** Returns the best position for this size, or `bestSoFar` if that is better. */
function bestForSize(
  input: ClientPlacementInput,
  { width, height, nameBox, gap, ...size }: Size,
  bestSoFar: Candidate | null,
): Candidate | null {
  const { ring, serverPositions, frame, occupiedBoxes } = input;
  const { center, rx, ry, serverRadius } = ring;
  // Prefer the lower left, which partition captions use last.
  const preferredPoint = { x: center.x - rx * 1.15, y: center.y + ry * 0.55 };
  let best = bestSoFar;
  for (const left of range(frame.left + gap, frame.right - gap - width + 1, GRID_STEP)) {
    for (const top of range(frame.top + gap, frame.bottom - gap - height + 1, GRID_STEP)) {
      const middle = { x: left + width / 2, y: top + nameBox.height / 2 };
      const baseCost = size.cost + Math.hypot(middle.x - preferredPoint.x, middle.y - preferredPoint.y);
      const isInsideRing = ((middle.x - center.x) / rx) ** 2 + ((middle.y - center.y) / ry) ** 2 < 1;
      const box = { left, top, right: left + width, bottom: top + height };
      if (isInsideRing || (best && best.cost <= baseCost) || !isFreeForClient(input, box, gap)) continue;
      let cost = baseCost;
      for (const to of serverPositions) {
        const obstructingServers = serverPositions.filter(
          (other) => other !== to && distanceToSegment(other, middle, to) < serverRadius * SERVER_CLEARANCE_RADII,
        );
        cost +=
          SERVER_COST * obstructingServers.length +
          LABEL_COST * occupiedBoxes.filter((occupied) => segmentIntersectsBox(middle, to, occupied)).length;
      }
      if (best && best.cost <= cost) continue;
      const nameLeft = middle.x - nameBox.width / 2;
      const placedNameBox = { left: nameLeft, top, right: nameLeft + nameBox.width, bottom: top + nameBox.height };
      best = {
        placement: { ...box, id: 1, nameBox: placedNameBox, statusLineCount: height > nameBox.height ? 1 : 0 },
        cost,
      };
    }
  }
  return best;
}

export function isFreeForClient(
  { ring, serverPositions, occupiedBoxes, partitionBand }: ClientPlacementInput,
  box: Box,
  gap = 0,
): boolean {
  const paddedBox = { left: box.left - gap, top: box.top - gap, right: box.right + gap, bottom: box.bottom + gap };
  return (
    !occupiedBoxes.some((occupied) => boxesOverlap(occupied, paddedBox)) &&
    serverPositions.every((server) => distanceToBox(server, paddedBox) >= ring.serverRadius * SERVER_CLEARANCE_RADII) &&
    // Keep clear of the links, where messages travel. The outermost links are those between neighbors.
    !serverPositions.some((server, i) =>
      segmentIntersectsBox(server, serverPositions[(i + 1) % serverPositions.length]!, box, LINK_CLEARANCE),
    ) &&
    !(partitionBand && segmentIntersectsBox(partitionBand.a, partitionBand.b, paddedBox, 10))
  );
}
