/** Finds the bands that show a partition in the cluster picture. */
import { greatest } from 'd3';
import { distance, pointBetween } from '../../plane.ts';
import { clipSegment, type PartitionBand, separatingBand } from '../../cluster/partition.ts';
import type { ClusterLayout } from './layout.ts';

const MAX_SIDES = 3;

/** Fences off each side but the largest. Returns no bands at all if some side can't be fenced off. */
export function partitionBands(sides: readonly (readonly number[])[], layout: ClusterLayout): readonly PartitionBand[] {
  if (layout.shape === 'grid' || sides.length > MAX_SIDES) return [];
  const largestSide = greatest(sides, ({ length }) => length);
  const fences = sides.filter((side) => side !== largestSide).map((side) => fenceOf(side, layout));
  return fences.some(({ length }) => length === 0) ? [] : fences.flat();
}

function fenceOf(side: readonly number[], layout: ClusterLayout): readonly PartitionBand[] {
  const { positions, radius, frame, shape } = layout;
  // The bullet of a term makes a symbol reach farther to the lower right.
  const centers = positions.map(({ x, y }) => ({ x: x + 7, y: y + 5 }));
  const inside = centers.filter((_, i) => side.includes(i + 1));
  const outside = centers.filter((center) => !inside.includes(center));
  const canBend = shape === 'ring' && side.length === 1;
  const band = separatingBand(inside, outside, (canBend ? 1.9 : 1.4) * radius, frame);
  if (band === null) return canBend ? bentFence(side[0]! - 1, layout) : [];
  // Servers in a row give the band almost no length, so it spans the picture's height instead.
  return shape === 'row' ? [{ a: { x: band.a.x, y: frame.top }, b: { x: band.a.x, y: frame.bottom } }] : [band];
}

/** A straight band is a tight fit between one server and the others, so two bands form a V instead. */
function bentFence(position: number, { positions, center, radius, frame }: ClusterLayout): readonly PartitionBand[] {
  const server = positions[position]!;
  const apex = pointBetween(server, center, (1.3 * radius + 42) / distance(server, center));
  return [positions.at(position - 1)!, positions[(position + 1) % positions.length]!].map((neighbor) =>
    clipSegment(apex, pointBetween(apex, pointBetween(server, neighbor, 0.55), 1.45), frame),
  );
}
