/**
 * Positions the servers in the cluster view. Up to 9 servers form an ellipse and have labels, 10 to 25 are small icons
 * spaced evenly along the ellipse, and 26 or more form a grid.
 */
import { bisectLeft, cumsum, range } from 'd3';
import type { Box, Point } from '../plane.ts';

/** The maximum ratio of the ellipse's width to its height. */
export const MAX_RING_ASPECT = 1.9;
/** The space that a server icon needs around its center, in radii. This fits a candidate's timer ring. */
export const SERVER_CLEARANCE_RADII = 1.7;

/** The grid starts below the run's title. A ring leaves that corner free anyway. */
const CAPTION_HEIGHT = 62;
/** The gap above the top icon, which keeps its timer ring off the headline. The gap shrinks in a short view. */
const TOP_GAP = 18;
const TOP_GAP_FRACTION = 0.035;
const BOTTOM_GAP = 4;

export interface RingLayout {
  readonly mode: 'ring' | 'denseRing' | 'grid';
  /** The radius of a server's icon. */
  readonly serverRadius: number;
  readonly center: Point;
  readonly rx: number;
  readonly ry: number;
  /** The servers' positions, indexed by id. Index 0 is unused. */
  readonly positions: readonly Point[];
}

/** `frame` is the part of the cluster view that the tools leave free. */
export function layOutRing(serverCount: number, frame: Box): RingLayout {
  const width = frame.right - frame.left;
  const height = frame.bottom - frame.top;
  if (serverCount > 25) return grid(serverCount, { ...frame, top: frame.top + CAPTION_HEIGHT });
  const serverRadius = chooseServerRadius(serverCount, width, height);
  const mode = serverCount > 9 ? 'denseRing' : 'ring';
  const clearance = serverRadius * (mode === 'ring' ? SERVER_CLEARANCE_RADII : 1.45);

  // Fit the frame to the lowest server. With an odd number of servers, that server is above the bottom of the ellipse.
  const angles = range(serverCount).map((i) => (2 * Math.PI * i) / serverCount);
  const lowestServerDepth =
    serverCount < 2 ? 1 : mode === 'denseRing' ? 1 : Math.max(...angles.map((angle) => -Math.cos(angle)));
  const topGap = Math.min(TOP_GAP, height * TOP_GAP_FRACTION);
  const usableHeight = height - 2 * clearance - topGap - BOTTOM_GAP;
  const labelMargin = mode === 'denseRing' ? 12 : Math.min(162, Math.max(6, (width - 372) / 4));
  const maxRx = Math.max(serverRadius, width / 2 - clearance - labelMargin);
  const ry = Math.max(serverRadius, usableHeight / (1 + lowestServerDepth));
  const rx = Math.min(maxRx, MAX_RING_ASPECT * ry);
  const limitedRy = Math.min(ry, 1.15 * rx);
  const spareHeight = usableHeight - limitedRy * (1 + lowestServerDepth);
  const center = {
    x: frame.left + width / 2,
    y: frame.top + clearance + topGap + limitedRy + spareHeight / 2,
  };
  const at = (angle: number): Point => ({
    x: center.x + rx * Math.sin(angle),
    y: center.y - limitedRy * Math.cos(angle),
  });
  const serverAngles = mode === 'denseRing' ? equalArcAngles(serverCount, rx, limitedRy) : angles;
  const positions = serverCount === 1 ? [{ x: center.x, y: frame.top + height / 2 }] : serverAngles.map(at);
  return { mode, serverRadius, center, rx, ry: limitedRy, positions: [center, ...positions] };
}

function chooseServerRadius(serverCount: number, width: number, height: number): number {
  if (serverCount > 9) return Math.min(22, Math.max(11, (width + height) / (serverCount * 2.6)));
  const sizeFactor = Math.min(1, Math.max(0.62, Math.min(width / 900, height / 420)));
  const fullRadius = serverCount <= 5 ? 33 : serverCount <= 7 ? 29 : 25;
  // Icons stay large enough to tap in a narrow view, but shrink in a very short view so that they don't overlap.
  const preferredRadius = Math.max(serverCount <= 5 ? 25 : 17, Math.round(fullRadius * sizeFactor));
  return Math.min(preferredRadius, Math.max(11, Math.round(4 + height / 12)));
}

/** Returns the angles that divide the ellipse into arcs of equal length. */
function equalArcAngles(count: number, rx: number, ry: number): number[] {
  const samples = 720;
  const lengths = cumsum(range(samples + 1), (i) => {
    const angle = (2 * Math.PI * (i - 0.5)) / samples;
    return i === 0 ? 0 : Math.hypot(rx * Math.cos(angle), ry * Math.sin(angle));
  });
  return range(count).map((i) => (2 * Math.PI * bisectLeft(lengths, (lengths[samples]! * i) / count)) / samples);
}

function grid(serverCount: number, frame: Box): RingLayout {
  const width = frame.right - frame.left;
  const height = frame.bottom - frame.top;
  const columns = Math.ceil(Math.sqrt((serverCount * width) / height));
  const rows = Math.ceil(serverCount / columns);
  const [dx, dy] = [width / columns, height / rows];
  const serverRadius = Math.min(22, Math.min(dx, dy) / 3.4);
  const positions = range(serverCount).map((i) => ({
    x: frame.left + dx * ((i % columns) + 0.5),
    y: frame.top + dy * (Math.floor(i / columns) + 0.5),
  }));
  const center = { x: frame.left + width / 2, y: frame.top + height / 2 };
  return { mode: 'grid', serverRadius, center, rx: width / 2, ry: height / 2, positions: [center, ...positions] };
}
