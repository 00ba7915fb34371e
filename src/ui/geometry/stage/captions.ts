/** Places the caption of each side of a partition in the nearest free corner on that side, if there is one. */
import { least } from 'd3';
import { boxesOverlap, distanceToBox, segmentIntersectsBox, sideOfLine, type Box, type Point } from '../plane.ts';
import type { PartitionBand } from './partition.ts';

interface CaptionPlacementInput {
  /** The positions of the servers on each side. */
  readonly sides: readonly (readonly Point[])[];
  /**
   * The positions of the servers in each configuration. Configurations overlap and their captions list the servers, so
   * any corner will do.
   */
  readonly groups?: readonly (readonly Point[])[];
  readonly serverPositions: readonly Point[];
  /** The distance to keep from a server's center. */
  readonly serverClearanceRadius: number;
  readonly frame: Box;
  /** Boxes that already occupy the corners. */
  readonly obstacles: readonly Box[];
  /** The strip that is drawn between the two sides, or null if there is none. */
  readonly partitionBand: PartitionBand | null;
  readonly width: number;
  readonly height: number;
  /** Whether the cluster view is small, in which case its corners hold nothing else. */
  readonly compact?: boolean;
}

/** Candidate distances from the view's edges, in pixels. Each corner uses its outermost free position. */
const INSETS = { top: [20, 44, 76], bottom: [16, 62, 90], right: 16, left: 20 };
const COMPACT_INSETS = { top: [6, 26], bottom: [4, 24], right: 8, left: 8 };
/** The penalty for the left corners, in pixels. They already hold the tools and the run's title. */
const LEFT_CORNER_COST = 120;
/** A caption that isn't on its own side must list its servers, and has room for this many. */
const MAX_LISTED_SERVERS = 5;

/** Returns a box for each side and then for each group, or null where no corner is free. */
export function placeCaptions(input: CaptionPlacementInput): (Box | null)[] {
  const { sides, groups = [], frame, width, height, compact = false } = input;
  const occupiedBoxes: Box[] = [...input.obstacles];
  const insets = compact ? COMPACT_INSETS : INSETS;
  const rows = [
    insets.top.map((inset) => frame.top + inset),
    insets.bottom.map((inset) => frame.bottom - inset - height),
  ];
  const columns = [frame.right - insets.right - width, frame.left + insets.left];
  const corners = rows.flatMap((ys) => columns.map((left) => ys.map((y) => box(left, y))));
  function box(left: number, y: number): Box {
    return { left, top: y, right: left + width, bottom: y + height };
  }

  const placeFor = (side: readonly Point[], allowsAnyCorner: boolean): Box | null => {
    const others = input.serverPositions.filter((p) => !side.includes(p));
    const isFree = (corner: Box) =>
      (allowsAnyCorner || isOnSide(corner, side, others, input.partitionBand)) &&
      !occupiedBoxes.some((other) => boxesOverlap(corner, other)) &&
      !(input.partitionBand && segmentIntersectsBox(input.partitionBand.a, input.partitionBand.b, corner, 12)) &&
      input.serverPositions.every((p) => distanceToBox(p, corner) > input.serverClearanceRadius);
    // Each corner holds at most one caption.
    const freeCorners = corners.flatMap((places) =>
      places.some((place) => occupiedBoxes.includes(place)) ? [] : (places.find(isFree) ?? []),
    );
    // Prefer a corner that is close to this side's servers and far from the others.
    const cornerPenalty = (corner: Box) => (!compact && corner.right < frame.right / 2 ? LEFT_CORNER_COST : 0);
    const score = (corner: Box) =>
      distanceToNearest(side, corner) - 0.3 * distanceToNearest(others, corner) + cornerPenalty(corner);
    const best = least(freeCorners, score) ?? null;
    if (best) occupiedBoxes.push(best);
    return best;
  };
  const ownSideCaptions = sides.map((side) => placeFor(side, false));
  const sideCaptions = sides.map(
    (side, i) => ownSideCaptions[i] ?? (!compact && side.length <= MAX_LISTED_SERVERS ? placeFor(side, true) : null),
  );
  return [...sideCaptions, ...groups.map((group) => placeFor(group, true))];
}

const distanceToNearest = (points: readonly Point[], box: Box): number =>
  Math.min(...points.map((p) => distanceToBox(p, box)));

/**
 * Whether a reader would associate the box with the servers `own`. That depends on the box's side of the band, or on
 * the nearest server if the side is unclear.
 */
export function isOnSide(
  box: Box,
  own: readonly Point[],
  others: readonly Point[],
  band: PartitionBand | null,
): boolean {
  const isNearest = distanceToNearest(own, box) <= distanceToNearest(others, box);
  if (!band) return isNearest;
  const signOf = (p: Point) => Math.sign(sideOfLine(band.a, band.b, p));
  const signs = new Set([box.left, box.right].flatMap((x) => [box.top, box.bottom].map((y) => signOf({ x, y }))));
  return signs.size === 1 ? signs.has(signOf(own[0]!)) : isNearest;
}
