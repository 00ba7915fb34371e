/** Finds the bands (thick lines between groups of servers) that show a partition in the cluster picture. */
import { greatest } from 'd3';
import type { Point } from '#ui/geometry/plane.ts';
import { bentBands, isBehindBands, type PartitionBand, regroupSides, separatingBand } from '#ui/geometry/partition.ts';
import type { ClusterLayout } from './layout.ts';

const MAX_SIDES = 3;
/**
 * The minimum distance from a straight band to the servers, in server radii. The roomy one applies to a single server
 * of a ring, which a V separates well.
 */
const MIN_CLEARANCE_RADII = 1.4;
const ROOMY_CLEARANCE_RADII = 1.9;

/** Separates each side but the largest from the rest. Returns no bands at all if that is impossible for some side. */
function findBandsBySide(
  sides: readonly (readonly number[])[],
  layout: ClusterLayout,
): readonly (readonly PartitionBand[])[] {
  if (layout.shape === 'grid' || sides.length > MAX_SIDES) return [];
  const largestSide = greatest(sides, ({ length }) => length);
  const bandsBySide = sides.filter((side) => side !== largestSide).map((side) => bandsAround(side, layout));
  return bandsBySide.some(({ length }) => length === 0) ? [] : bandsBySide;
}

export const findPartitionBands = (
  sides: readonly (readonly number[])[],
  layout: ClusterLayout,
): readonly PartitionBand[] => findBandsBySide(sides, layout).flat();

/** Returns a test of whether a point is on the server's side of every band, or null if there is no band or no such server. */
export function sideTestFor(
  server: number,
  sides: readonly (readonly number[])[],
  layout: ClusterLayout,
): ((point: Point) => boolean) | null {
  const bandsBySide = findBandsBySide(sides, layout);
  const position = layout.positions[server - 1];
  if (bandsBySide.length === 0 || !position) return null;
  return (point) => bandsBySide.every((bands) => isBehindBands(point, bands) === isBehindBands(position, bands));
}

export function withSidesTogether(layout: ClusterLayout, sides: readonly (readonly number[])[]): ClusterLayout {
  const hasBands = (positions: readonly Point[]): boolean =>
    findPartitionBands(sides, { ...layout, positions }).length > 0;
  const positions = regroupSides(layout.positions, layout.shape === 'grid' ? [] : sides, hasBands);
  return positions === layout.positions ? layout : { ...layout, positions };
}

function bandsAround(side: readonly number[], layout: ClusterLayout): readonly PartitionBand[] {
  const { positions, radius, frame, shape } = layout;
  // The term number at a server's lower right makes its symbol reach farther that way.
  const centers = positions.map(({ x, y }) => ({ x: x + 7, y: y + 5 }));
  const inside = centers.filter((_, i) => side.includes(i + 1));
  const outside = centers.filter((center) => !inside.includes(center));
  const band = separatingBand(
    inside,
    outside,
    (shape === 'ring' && side.length === 1 ? ROOMY_CLEARANCE_RADII : MIN_CLEARANCE_RADII) * radius,
    frame,
  );
  if (band === null) {
    const own = positions.filter((_, i) => side.includes(i + 1));
    const others = positions.filter((position) => !own.includes(position));
    return shape === 'ring' ? bentBands(own, others, 1.3 * radius + 42, frame) : [];
  }
  // Servers in a row give the band almost no length, so it spans the picture's height instead.
  return shape === 'row' ? [{ a: { x: band.a.x, y: frame.top }, b: { x: band.a.x, y: frame.bottom } }] : [band];
}
