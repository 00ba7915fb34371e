/** Where the captions of the sides of a partition stand: each in the nearest free corner of its own side, if there is one. */
import { least } from 'd3';
import { boxesOverlap, distanceToBox, segmentMeetsBox, sideOfLine, type Box, type Point } from '../plane.ts';
import type { PartitionBand } from './partition.ts';

interface CaptionProblem {
  /** Positions of the servers of each side. */
  readonly sides: readonly (readonly Point[])[];
  /** The same for groups of members. They overlap, and their captions name them: any corner will do. */
  readonly groups?: readonly (readonly Point[])[];
  readonly tokens: readonly Point[];
  readonly reach: number;
  readonly frame: Box;
  /** What stands in the corners already. */
  readonly obstacles: readonly Box[];
  readonly band: PartitionBand | null;
  readonly width: number;
  readonly height: number;
  /** A small stage: nothing else stands in its corners. */
  readonly compact?: boolean;
}

/** How far from the edges of the stage; the outermost free place of each corner counts. */
const PLACES = { top: [20, 44, 76], bottom: [16, 62, 90], right: 16, left: 20 };
const COMPACT_PLACES = { top: [6, 26], bottom: [4, 24], right: 8, left: 8 };
/** In pixels: the left is where the tools and the run's own caption stand. */
const CROWDED = 120;
/** A caption that stands elsewhere names its servers, and a title has room for so many. */
const MOST_NAMED = 5;

/** One box per side and then per group, null where no corner is free for it. */
export function placeCaptions(problem: CaptionProblem): (Box | null)[] {
  const { sides, groups = [], frame, width, height, compact = false } = problem;
  const taken: Box[] = [...problem.obstacles];
  const places = compact ? COMPACT_PLACES : PLACES;
  const rows = [
    places.top.map((inwards) => frame.top + inwards),
    places.bottom.map((inwards) => frame.bottom - inwards - height),
  ];
  const columns = [frame.right - places.right - width, frame.left + places.left];
  const corners = rows.flatMap((ys) => columns.map((left) => ys.map((y) => box(left, y))));
  function box(left: number, y: number): Box {
    return { left, top: y, right: left + width, bottom: y + height };
  }

  const placeFor = (side: readonly Point[], isAnywhere: boolean): Box | null => {
    const others = problem.tokens.filter((p) => !side.includes(p));
    const isFree = (corner: Box) =>
      (isAnywhere || isOnSide(corner, side, others, problem.band)) &&
      !taken.some((other) => boxesOverlap(corner, other)) &&
      !(problem.band && segmentMeetsBox(problem.band.a, problem.band.b, corner, 12)) &&
      problem.tokens.every((p) => distanceToBox(p, corner) > problem.reach);
    // One caption a corner.
    const free = corners.flatMap((places) =>
      places.some((place) => taken.includes(place)) ? [] : (places.find(isFree) ?? []),
    );
    // Nearer to its own servers than to the others, by as much as possible.
    const crowded = (corner: Box) => (!compact && corner.right < frame.right / 2 ? CROWDED : 0);
    const score = (corner: Box) => nearest(side, corner) - 0.3 * nearest(others, corner) + crowded(corner);
    const best = least(free, score) ?? null;
    if (best) taken.push(best);
    return best;
  };
  const atHome = sides.map((side) => placeFor(side, false));
  const ofSides = sides.map(
    (side, i) => atHome[i] ?? (!compact && side.length <= MOST_NAMED ? placeFor(side, true) : null),
  );
  return [...ofSides, ...groups.map((group) => placeFor(group, true))];
}

const nearest = (points: readonly Point[], box: Box): number => Math.min(...points.map((p) => distanceToBox(p, box)));

/** A caption is read as that of the side of the band on which it stands; where that is not plain, of the nearest server. */
export function isOnSide(
  box: Box,
  own: readonly Point[],
  others: readonly Point[],
  band: PartitionBand | null,
): boolean {
  const isNearest = nearest(own, box) <= nearest(others, box);
  if (!band) return isNearest;
  const signOf = (p: Point) => Math.sign(sideOfLine(band.a, band.b, p));
  const signs = new Set([box.left, box.right].flatMap((x) => [box.top, box.bottom].map((y) => signOf({ x, y }))));
  return signs.size === 1 ? signs.has(signOf(own[0]!)) : isNearest;
}
