/** Finds the bands (thick lines between groups of servers) that show a partition in the cluster picture. */
import { greatest, sort } from 'd3';
import { distance, type Point, pointBetween } from '../../plane.ts';
import { clipSegment, type PartitionBand, regroupSides, separatingBand } from '../../cluster/partition.ts';
import type { ClusterLayout } from './layout.ts';

const MAX_SIDES = 3;
/**
 * The minimum distance from a straight band to the servers, in server radii. The roomy one applies if the side can be
 * separated by two bands in a V shape instead.
 */
const MIN_CLEARANCE_RADII = 1.4;
const ROOMY_CLEARANCE_RADII = 1.9;

/** Separates each side but the largest from the rest. Returns no bands at all if that is impossible for some side. */
export function findPartitionBands(
  sides: readonly (readonly number[])[],
  layout: ClusterLayout,
): readonly PartitionBand[] {
  if (layout.shape === 'grid' || sides.length > MAX_SIDES) return [];
  const largestSide = greatest(sides, ({ length }) => length);
  const bandsBySide = sides.filter((side) => side !== largestSide).map((side) => bandsAround(side, layout));
  return bandsBySide.some(({ length }) => length === 0) ? [] : bandsBySide.flat();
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
  const canUseVShape = shape === 'ring' && side.length === 1;
  const band = separatingBand(
    inside,
    outside,
    (canUseVShape ? ROOMY_CLEARANCE_RADII : MIN_CLEARANCE_RADII) * radius,
    frame,
  );
  if (band === null) return canUseVShape ? vShapedBands(side[0]! - 1, layout) : [];
  // Servers in a row give the band almost no length, so it spans the picture's height instead.
  return shape === 'row' ? [{ a: { x: band.a.x, y: frame.top }, b: { x: band.a.x, y: frame.bottom } }] : [band];
}

/** Separates one server of the ring with two bands that form a V, for when a straight band has too little room. */
function vShapedBands(
  serverIndex: number,
  { positions, center, radius, frame }: ClusterLayout,
): readonly PartitionBand[] {
  const server = positions[serverIndex]!;
  const apex = pointBetween(server, center, (1.3 * radius + 42) / distance(server, center));
  const ring = sort(positions, ({ x, y }) => Math.atan2(y - center.y, x - center.x));
  const place = ring.indexOf(server);
  return [ring.at(place - 1)!, ring[(place + 1) % ring.length]!].map((neighbor) =>
    clipSegment(apex, pointBetween(apex, pointBetween(server, neighbor, 0.55), 1.45), frame),
  );
}
