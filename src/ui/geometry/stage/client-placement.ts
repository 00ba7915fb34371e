/**
 * The position of a client in the cluster view. A single client goes in free space outside the ring, so that no server
 * has to move.
 */
import { range } from 'd3';
import type { PartitionBand } from './partition.ts';
import { boxesOverlap, distanceToBox, distanceToSegment, segmentMeetsBox, type Box, type Point } from '../plane.ts';
import { TOKEN_CLEARANCE_RADII, type RingLayout } from './ring.ts';

export interface ClientPlacement extends Box {
  readonly id: number;
  /** The box that shows the client's name. */
  readonly token: Box;
  /** How many lines of status text fit. They go below the token, or next to it in a list. */
  readonly lines: 0 | 1 | 2;
  /**
   * Where the client's messages start and end. This is set only in a list, so that a message can't be mistaken for a
   * neighbor's.
   */
  readonly port?: Point;
}

interface ClientProblem {
  readonly ring: Pick<RingLayout, 'centre' | 'rx' | 'ry' | 'radius'>;
  /** The positions of all servers. */
  readonly tokens: readonly Point[];
  readonly frame: Box;
  /** The boxes of labels, captions and tools. */
  readonly texts: readonly Box[];
  /** The strip that is drawn between the sides of a partition, or null if there is none. */
  readonly band: PartitionBand | null;
  /** Whether to use only the smallest size. */
  readonly compact: boolean;
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly token: { readonly width: number; readonly height: number };
  /** The minimum distance from everything else. */
  readonly gap: number;
  /** The penalty for using this size, expressed as extra distance in pixels. */
  readonly cost: number;
}
/** The candidate sizes, from largest to smallest. */
const SIZES: readonly Size[] = [
  { width: 124, height: 62, token: { width: 84, height: 38 }, gap: 12, cost: 0 },
  { width: 92, height: 47, token: { width: 60, height: 25 }, gap: 6, cost: 80 },
  { width: 56, height: 24, token: { width: 56, height: 24 }, gap: 4, cost: 500 },
];

const STEP = 12;
/** The clearance from a link, which is half a message glyph plus its offset from the link. */
const LINK_CLEARANCE = 17;
/**
 * The penalties for a server and for a label in the path of the client's messages, expressed as extra distance in
 * pixels.
 */
const SERVER_COST = 200;
const LABEL_COST = 60;

/** Returns null if there is no free position. */
export function placeClient(problem: ClientProblem): ClientPlacement | null {
  let best: Candidate | null = null;
  for (const size of problem.compact ? SIZES.slice(-1) : SIZES) best = bestForSize(problem, size, best);
  return best?.place ?? null;
}

interface Candidate {
  readonly place: ClientPlacement;
  readonly cost: number;
}

/** Returns the best position for this size, or `bestSoFar` if that is better. */
function bestForSize(
  problem: ClientProblem,
  { width, height, token, gap, ...size }: Size,
  bestSoFar: Candidate | null,
): Candidate | null {
  const { ring, tokens, frame, texts } = problem;
  const { centre, rx, ry, radius } = ring;
  // Prefer the lower left, which partition captions use last.
  const preferredPoint = { x: centre.x - rx * 1.15, y: centre.y + ry * 0.55 };
  let best = bestSoFar;
  for (const left of range(frame.left + gap, frame.right - gap - width + 1, STEP)) {
    for (const top of range(frame.top + gap, frame.bottom - gap - height + 1, STEP)) {
      const middle = { x: left + width / 2, y: top + token.height / 2 };
      const baseCost = size.cost + Math.hypot(middle.x - preferredPoint.x, middle.y - preferredPoint.y);
      const isInsideRing = ((middle.x - centre.x) / rx) ** 2 + ((middle.y - centre.y) / ry) ** 2 < 1;
      const box = { left, top, right: left + width, bottom: top + height };
      if (isInsideRing || (best && best.cost <= baseCost) || !isFreeForClient(problem, box, gap)) continue;
      let cost = baseCost;
      for (const to of tokens) {
        const obstructingTokens = tokens.filter(
          (other) => other !== to && distanceToSegment(other, middle, to) < radius * TOKEN_CLEARANCE_RADII,
        );
        cost +=
          SERVER_COST * obstructingTokens.length +
          LABEL_COST * texts.filter((text) => segmentMeetsBox(middle, to, text)).length;
      }
      if (best && best.cost <= cost) continue;
      const tokenLeft = middle.x - token.width / 2;
      const tokenBox = { left: tokenLeft, top, right: tokenLeft + token.width, bottom: top + token.height };
      best = { place: { ...box, id: 1, token: tokenBox, lines: height > token.height ? 1 : 0 }, cost };
    }
  }
  return best;
}

export function isFreeForClient({ ring, tokens, texts, band }: ClientProblem, box: Box, gap = 0): boolean {
  const paddedBox = { left: box.left - gap, top: box.top - gap, right: box.right + gap, bottom: box.bottom + gap };
  return (
    !texts.some((text) => boxesOverlap(text, paddedBox)) &&
    tokens.every((token) => distanceToBox(token, paddedBox) >= ring.radius * TOKEN_CLEARANCE_RADII) &&
    // Keep clear of the links, where messages travel. The outermost links are those between neighbors.
    !tokens.some((token, i) => segmentMeetsBox(token, tokens[(i + 1) % tokens.length]!, box, LINK_CLEARANCE)) &&
    !(band && segmentMeetsBox(band.a, band.b, paddedBox, 10))
  );
}
