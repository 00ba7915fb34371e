/** Places a label next to a link, clear of its messages and of everything else in the cluster view. */
import { boxesOverlap, boxContains, distanceToBox, segmentIntersectsBox, type Box, type Point } from '../plane.ts';

interface LinkLabelInput {
  /** The two ends of the link. */
  readonly a: Point;
  readonly b: Point;
  readonly width: number;
  readonly height: number;
  readonly frame: Box;
  /** The center of the ring of servers. The link's outer side is preferred, because other messages cross the inside. */
  readonly center: Point;
  readonly serverPositions: readonly Point[];
  /** The distance to keep from a server's center. */
  readonly serverClearanceRadius: number;
  /** The boxes of other labels. */
  readonly occupiedBoxes: readonly Box[];
  /** All links, including this one. */
  readonly links: readonly { readonly a: Point; readonly b: Point }[];
}

/** The distance from the link to the label, which leaves room for passing messages. */
const MESSAGE_LANE_WIDTH = 24;
/** The minimum distances from any other link and from the edge of the view. */
const GAP = 6;
const EDGE_MARGIN = 10;
/** Positions along the link. The middle comes first, so that the label doesn't seem to belong to a server. */
const CANDIDATE_FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74];

/** Returns null if there is no free position. */
export function placeLinkLabel(input: LinkLabelInput): Box | null {
  const { a, b, width, height, center, frame, serverPositions, serverClearanceRadius, occupiedBoxes, links } = input;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [normalX, normalY] = [(b.y - a.y) / length, (a.x - b.x) / length];
  const outwardSign = normalX * (a.x - center.x) + normalY * (a.y - center.y) < 0 ? -1 : 1;
  // How far the box extends from its center toward the link.
  const halfExtent = (Math.abs(normalX) * width + Math.abs(normalY) * height) / 2;
  const insetFrame = {
    left: frame.left + EDGE_MARGIN,
    right: frame.right - EDGE_MARGIN,
    top: frame.top + EDGE_MARGIN,
    bottom: frame.bottom - EDGE_MARGIN,
  };
  const isFree = (box: Box) =>
    boxContains(insetFrame, box) &&
    occupiedBoxes.every((other) => !boxesOverlap(other, box)) &&
    serverPositions.every((serverPosition) => distanceToBox(serverPosition, box) >= serverClearanceRadius) &&
    links.every((link) => !segmentIntersectsBox(link.a, link.b, box, GAP));
  for (const side of [outwardSign, -outwardSign]) {
    for (const fraction of CANDIDATE_FRACTIONS) {
      const x = a.x + (b.x - a.x) * fraction + side * normalX * (halfExtent + MESSAGE_LANE_WIDTH);
      const y = a.y + (b.y - a.y) * fraction + side * normalY * (halfExtent + MESSAGE_LANE_WIDTH);
      const box = { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
      if (isFree(box)) return box;
    }
  }
  return null;
}
