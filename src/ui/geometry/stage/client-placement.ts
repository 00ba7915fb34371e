/** Where a lone writer stands: outside the ring, on nothing that is there already, so that no server moves for it. */
import { range } from 'd3';
import type { PartitionBand } from './partition.ts';
import { boxesOverlap, distanceToBox, distanceToSegment, segmentMeetsBox, type Box, type Point } from '../plane.ts';
import { TOKEN_CLEARANCE_RADII, type RingLayout } from './ring.ts';

export interface ClientPlacement extends Box {
  readonly id: number;
  readonly token: Box;
  /** So many lines have room for what it knows: below the token, or in a list beside it. */
  readonly lines: 0 | 1 | 2;
  /** Only in a list: where its messages begin and end, so that none seems to be its neighbour's. */
  readonly port?: Point;
}

interface ClientProblem {
  readonly ring: Pick<RingLayout, 'centre' | 'rx' | 'ry' | 'radius'>;
  /** Of all servers. */
  readonly tokens: readonly Point[];
  readonly frame: Box;
  /** Words, captions and tools. */
  readonly texts: readonly Box[];
  readonly band: PartitionBand | null;
  /** Only the small token comes into question. */
  readonly compact: boolean;
}

interface Size {
  readonly width: number;
  readonly height: number;
  readonly token: { readonly width: number; readonly height: number };
  /** Between it and all else. */
  readonly gap: number;
  /** What it costs to show less, in pixels. */
  readonly cost: number;
}
/** From the most generous to the least. */
const SIZES: readonly Size[] = [
  { width: 124, height: 62, token: { width: 84, height: 38 }, gap: 12, cost: 0 },
  { width: 92, height: 47, token: { width: 60, height: 25 }, gap: 6, cost: 80 },
  { width: 56, height: 24, token: { width: 56, height: 24 }, gap: 4, cost: 500 },
];

const STEP = 12;
/** Half a message, with its lane. */
const MESSAGE = 17;
/** What a server and what words in the way of its messages are worth in pixels. */
const SERVER = 200;
const LABEL = 60;

/** Null where nothing is free. */
export function placeClient(problem: ClientProblem): ClientPlacement | null {
  let best: Found | null = null;
  for (const size of problem.compact ? SIZES.slice(-1) : SIZES) best = cheaper(problem, size, best);
  return best?.place ?? null;
}

interface Found {
  readonly place: ClientPlacement;
  readonly cost: number;
}

/** The best place of this size, unless the one that is known is better. */
function cheaper(
  problem: ClientProblem,
  { width, height, token, gap, ...size }: Size,
  known: Found | null,
): Found | null {
  const { ring, tokens, frame, texts } = problem;
  const { centre, rx, ry, radius } = ring;
  // At the lower left, where no side of a partition has its caption first.
  const home = { x: centre.x - rx * 1.15, y: centre.y + ry * 0.55 };
  let best = known;
  for (const left of range(frame.left + gap, frame.right - gap - width + 1, STEP)) {
    for (const top of range(frame.top + gap, frame.bottom - gap - height + 1, STEP)) {
      const middle = { x: left + width / 2, y: top + token.height / 2 };
      const away = size.cost + Math.hypot(middle.x - home.x, middle.y - home.y);
      const inside = ((middle.x - centre.x) / rx) ** 2 + ((middle.y - centre.y) / ry) ** 2 < 1;
      const box = { left, top, right: left + width, bottom: top + height };
      if (inside || (best && best.cost <= away) || !isFreeForClient(problem, box, gap)) continue;
      let cost = away;
      for (const to of tokens) {
        const met = tokens.filter(
          (other) => other !== to && distanceToSegment(other, middle, to) < radius * TOKEN_CLEARANCE_RADII,
        );
        cost += SERVER * met.length + LABEL * texts.filter((text) => segmentMeetsBox(middle, to, text)).length;
      }
      if (best && best.cost <= cost) continue;
      const edge = middle.x - token.width / 2;
      const drawn = { left: edge, top, right: edge + token.width, bottom: top + token.height };
      best = { place: { ...box, id: 1, token: drawn, lines: height > token.height ? 1 : 0 }, cost };
    }
  }
  return best;
}

export function isFreeForClient({ ring, tokens, texts, band }: ClientProblem, box: Box, gap = 0): boolean {
  const around = { left: box.left - gap, top: box.top - gap, right: box.right + gap, bottom: box.bottom + gap };
  return (
    !texts.some((text) => boxesOverlap(text, around)) &&
    tokens.every((token) => distanceToBox(token, around) >= ring.radius * TOKEN_CLEARANCE_RADII) &&
    // Messages fly on the links, of which none is farther out than those between neighbours.
    !tokens.some((token, i) => segmentMeetsBox(token, tokens[(i + 1) % tokens.length]!, box, MESSAGE)) &&
    !(band && segmentMeetsBox(band.a, band.b, around, 10))
  );
}
