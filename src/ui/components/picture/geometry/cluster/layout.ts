/**
 * Positions the servers and clients of the cluster picture. The positions don't depend on the servers' state, so they
 * stay the same from slide to slide.
 */
import { range } from 'd3';
import type { Box, Point } from '#ui/geometry/plane.ts';
import { SERVER_DISC_RADII, serverBox } from '../server.ts';
import { MIN_TEXT_SIZE } from '../text.ts';

export interface ClusterLayout {
  readonly shape: 'ring' | 'row' | 'grid';
  /** Everything stays inside this box. */
  readonly frame: Box;
  readonly center: Point;
  /** The radius of a server's symbol. */
  readonly radius: number;
  /** S1 comes first. */
  readonly positions: readonly Point[];
  readonly textSize: number;
  /** False if the servers are too close together to show their term numbers. */
  readonly hasRoomForTerms: boolean;
}

export const CLIENT_SIZE = { width: 82, height: 68 } as const;

const MAX_RING_SERVERS = 9;
const LARGE_PICTURE = { width: 1000, height: 340 };
const MIN_RING_HEIGHT = 200;
const MIN_HEIGHT_FOR_CLIENTS_ABOVE_ROW = 300;
const MIN_HEIGHT_FOR_LABELS_BELOW = 380;
const MIN_RADIUS = 20;
/** A triangle's height divided by its width, which is 0.87 if its sides are equal. */
const MAX_TRIANGLE_ASPECT = 0.9;
const MAX_TRIANGLE_WIDTH_SHARE = 0.66;
/** The width that a server and its term number need in a row or a grid. */
const MIN_CELL_SIZE_WITH_TERM = 78;

/** A ring with more servers needs more height, and has smaller symbols. */
const RING_SIZES = [
  { maxServers: 5, minHeight: MIN_RING_HEIGHT, symbolScale: 1 },
  { maxServers: 7, minHeight: 280, symbolScale: 0.86 },
  { maxServers: MAX_RING_SERVERS, minHeight: 340, symbolScale: 0.74 },
];
const ringSizeFor = (serverCount: number) => RING_SIZES.find(({ maxServers }) => serverCount <= maxServers)!;

/** With `hasLongLinks`, a ring takes some of the room of its symbols and labels. */
export function layOutCluster(
  serverCount: number,
  width: number,
  height: number,
  hasClients: boolean,
  hasLongLinks = false,
): ClusterLayout {
  const isLarge = width >= LARGE_PICTURE.width && height >= LARGE_PICTURE.height;
  const margin = isLarge ? 32 : 24;
  const frame = { left: margin, top: 4, right: width - margin, bottom: height - 4 };
  const shared = { frame, center: { x: width / 2, y: height / 2 }, textSize: isLarge ? 26 : MIN_TEXT_SIZE };
  if (serverCount > MAX_RING_SERVERS) return { ...shared, ...grid(serverCount, frame) };
  // In a short picture, the clients in the corners take their width from the row.
  const rowWidth =
    hasClients && height < MIN_HEIGHT_FOR_CLIENTS_ABOVE_ROW
      ? width - 2 * (margin + CLIENT_SIZE.width + 16)
      : width - 2 * margin;
  const fitsInRow = rowWidth / serverCount >= MIN_CELL_SIZE_WITH_TERM;
  if (serverCount < 3 || (height < MIN_RING_HEIGHT && fitsInRow))
    return { ...shared, ...row(serverCount, rowWidth, shared.center) };
  if (height < ringSizeFor(serverCount).minHeight) return { ...shared, ...grid(serverCount, frame) };
  return { ...shared, ...ring(serverCount, width, height, hasLongLinks) };
}

/** Makes a ring no higher than it is wide. */
export function withRoundRing(layout: ClusterLayout): ClusterLayout {
  const { shape, positions, center } = layout;
  const extentOf = (axis: keyof Point): number =>
    Math.max(...positions.map((point) => point[axis])) - Math.min(...positions.map((point) => point[axis]));
  const scale = extentOf('x') / extentOf('y');
  if (shape !== 'ring' || scale >= 1) return layout;
  return { ...layout, positions: positions.map(({ x, y }) => ({ x, y: center.y + scale * (y - center.y) })) };
}

const CLIENT_ROW_HEIGHT = CLIENT_SIZE.height + 24;

/**
 * In a narrow picture, a client in a corner seems to be on one side of a partition. This layout starts below a row for
 * the client. It is null if the picture is wide, or too short for that row.
 */
export function layOutBelowClient(serverCount: number, width: number, height: number): ClusterLayout | null {
  const remainingHeight = height - CLIENT_ROW_HEIGHT;
  if (width >= LARGE_PICTURE.width || remainingHeight < LARGE_PICTURE.height) return null;
  const { frame, center, positions, ...rest } = layOutCluster(serverCount, width, remainingHeight, false);
  if (rest.shape !== 'ring') return null;
  const moveDown = ({ x, y }: Point): Point => ({ x, y: y + CLIENT_ROW_HEIGHT });
  return {
    ...rest,
    frame: { ...frame, top: frame.top + CLIENT_ROW_HEIGHT, bottom: frame.bottom + CLIENT_ROW_HEIGHT },
    center: moveDown(center),
    positions: positions.map(moveDown),
  };
}

type Arrangement = Pick<ClusterLayout, 'shape' | 'radius' | 'positions' | 'hasRoomForTerms'>;

function ring(serverCount: number, width: number, height: number, hasLongLinks: boolean): Arrangement {
  const { symbolScale } = ringSizeFor(serverCount);
  const isTriangle = serverCount === 3;
  const widthInRadii = isTriangle ? 16 : hasLongLinks ? 20 : 18;
  const radius = Math.round(
    Math.max(26, symbolScale * Math.min(46, width / widthInRadii, height / (hasLongLinks ? 14 : 9.4))),
  );
  const angles = range(serverCount).map((i) => (2 * Math.PI * i) / serverCount);
  // A narrow picture has no room for labels beside its lowest servers, so they go below.
  const labelSpace =
    !hasLongLinks && width < LARGE_PICTURE.width && height >= MIN_HEIGHT_FOR_LABELS_BELOW ? 0.11 * height : 0;
  const top = 1.5 * radius + 8;
  const bottom = height - Math.max(1.5 * radius, serverBox({ x: 0, y: 0 }, radius).bottom) - 6 - labelSpace;
  const usualShare = hasLongLinks ? 0.35 : width < LARGE_PICTURE.width ? 0.28 : 0.225;
  // In a high picture, a triangle first gets wider, and then leaves some of the height unused.
  const triangleWidth = Math.min(MAX_TRIANGLE_WIDTH_SHARE * width, (bottom - top) / MAX_TRIANGLE_ASPECT);
  const fullWidth = Math.max(2 * usualShare * width, isTriangle ? triangleWidth : 0);
  const ringHeight = Math.min(bottom - top, isTriangle ? MAX_TRIANGLE_ASPECT * fullWidth : Infinity);
  const radiusY = ringHeight / (1 + Math.max(...angles.map((angle) => -Math.cos(angle))));
  const halfWidth = Math.min(fullWidth / 2, 2.6 * radiusY);
  const radiusX = halfWidth / Math.max(...angles.map(Math.sin));
  const positions = angles.map((angle) => ({
    x: width / 2 + radiusX * Math.sin(angle),
    y: (top + bottom - ringHeight) / 2 + radiusY * (1 - Math.cos(angle)),
  }));
  return { shape: 'ring', radius, positions, hasRoomForTerms: true };
}

function row(serverCount: number, width: number, center: Point): Arrangement {
  const spacing = Math.min(width / serverCount, 480);
  const radius = Math.round(Math.max(MIN_RADIUS, Math.min(56, spacing / 4.4, center.y / 3)));
  const positions = range(serverCount).map((i) => ({
    x: center.x + (i - (serverCount - 1) / 2) * spacing,
    y: center.y,
  }));
  return { shape: 'row', radius, positions, hasRoomForTerms: true };
}

function grid(serverCount: number, { left, top, right, bottom }: Box): Arrangement {
  const width = right - left;
  const height = bottom - top;
  const rows = Math.max(1, Math.round(Math.sqrt((serverCount * height) / width)));
  const columns = Math.ceil(serverCount / rows);
  const cellWidth = width / columns;
  const cellHeight = height / rows;
  const hasRoomForTerms = cellWidth >= MIN_CELL_SIZE_WITH_TERM + 12 && cellHeight >= MIN_CELL_SIZE_WITH_TERM + 12;
  const positions = range(serverCount).map((i) => ({
    x: left + cellWidth * ((i % columns) + 0.5),
    y: top + cellHeight * (Math.floor(i / columns) + 0.5),
  }));
  const radius = Math.max(MIN_RADIUS, Math.min(30, Math.min(cellWidth, cellHeight) / 2.9));
  return { shape: 'grid', radius, positions, hasRoomForTerms };
}

/** In an interactive picture, a server in a grid has room for two lines of text below it, or else for one short line. */
const ROOMY_CELL = { width: 150, height: 168 };
const SMALL_CELL = { width: 106, height: 140 };
const INTERACTIVE_GRID_RADIUS = 26;

/**
 * Keeps the servers of a grid large enough to select, at the top of a picture that can scroll. The frame ends
 * `footerHeight` below the last row, which may be above or below the picture's own end.
 */
export function withScrollingGrid(layout: ClusterLayout, footerHeight: number): ClusterLayout {
  const { left, top, right, bottom } = layout.frame;
  const columnsFor = ({ width }: typeof SMALL_CELL): number => Math.max(1, Math.floor((right - left) / width));
  const heightFor = (cell: typeof SMALL_CELL): number =>
    cell.height * Math.ceil(layout.positions.length / columnsFor(cell));
  if (heightFor(SMALL_CELL) + footerHeight > bottom - top) {
    // Seeing every server matters more than the text below it. The last cell is for the client.
    const dense = grid(layout.positions.length + 1, { left, top, right, bottom: bottom - footerHeight });
    const [first, second] = dense.positions;
    const spacing = Math.min(second!.x - first!.x, 2 * (first!.y - top));
    if (spacing > 2 * SERVER_DISC_RADII * dense.radius)
      return { ...layout, ...dense, positions: dense.positions.slice(0, -1) };
  }
  const cell = heightFor(ROOMY_CELL) <= bottom - top ? ROOMY_CELL : SMALL_CELL;
  const columns = columnsFor(cell);
  const positions = layout.positions.map((_, i) => ({
    x: left + ((right - left) / columns) * ((i % columns) + 0.5),
    y: top + 2 * INTERACTIVE_GRID_RADIUS + cell.height * Math.floor(i / columns),
  }));
  const frame = { left, top, right, bottom: top + heightFor(cell) + footerHeight };
  return {
    ...layout,
    frame,
    positions,
    radius: INTERACTIVE_GRID_RADIUS,
    textSize: MIN_TEXT_SIZE,
    hasRoomForTerms: true,
  };
}

/**
 * Clients sit in the corners. `corner` is 0 for top left, 1 for top right, 2 for bottom left and 3 for bottom right.
 */
export function clientPosition({ frame }: ClusterLayout, corner: number): Point {
  const insetX = CLIENT_SIZE.width / 2 + 4;
  const insetY = CLIENT_SIZE.height / 2 + 0.03 * frame.bottom;
  return {
    x: corner % 2 === 0 ? frame.left + insetX : frame.right - insetX,
    y: corner < 2 ? frame.top + insetY : frame.bottom - insetY,
  };
}
