/** Places the labels of messages that aren't moving. Each goes in a free position by its glyph (icon), or is omitted. */
import {
  boxAround,
  boxContains,
  boxesOverlap,
  distanceToBox,
  segmentIntersectsBox,
  type Box,
  type Point,
} from '#ui/geometry/plane.ts';
import { routeSegments, pointOnRoute, type MessageRoute } from './routes.ts';
import { messageLabelBox, messageLabelCandidates, type MessageLabelPlacement } from './message-labels.ts';

/** A message that needs a label. Messages are passed in order of priority. */
export interface StationaryMessage {
  readonly id: number;
  /** Only one message in each group gets a label. */
  readonly sharedLabelGroup: string;
  readonly route: MessageRoute;
  /** The glyph's distance along its route, in pixels. */
  readonly routeDistance: number;
  readonly labelWidth: number;
  /** The label of a message that isn't faded may cover the line of one that is. */
  readonly isFaded?: boolean;
}
export interface Obstacles {
  readonly serverPositions: readonly Point[];
  /** The distance to keep from a server's center. */
  readonly serverClearanceRadius: number;
  readonly occupiedBoxes: readonly Box[];
  readonly frame: Box;
}

const MAX_LABELS = 6;
/** Half the size of a glyph, including its border. */
const GLYPH_HALF_SIZE = 15;

export const glyphBox = ({ route, routeDistance }: StationaryMessage): Box =>
  boxAround(pointOnRoute(route, routeDistance), { width: 2 * GLYPH_HALF_SIZE, height: 2 * GLYPH_HALF_SIZE });

export const isFreeForLabel = (box: Box, obstacles: Obstacles): boolean =>
  boxContains(obstacles.frame, box) &&
  !obstacles.occupiedBoxes.some((other) => boxesOverlap(box, other)) &&
  obstacles.serverPositions.every((position) => distanceToBox(position, box) >= obstacles.serverClearanceRadius);

/** The labels also avoid the messages' lines and `otherRoutes`. */
export function placeStationaryLabels(
  messages: readonly StationaryMessage[],
  obstacles: Obstacles,
  otherRoutes: readonly MessageRoute[] = [],
): ReadonlyMap<number, MessageLabelPlacement> {
  const glyphCenters = messages.map(({ route, routeDistance }) => pointOnRoute(route, routeDistance));
  const occupiedBoxes: Box[] = [...obstacles.occupiedBoxes, ...messages.map(glyphBox)];
  const linesOf = (some: readonly StationaryMessage[]) =>
    [...some.map(({ route }) => route), ...otherRoutes].flatMap((route) => routeSegments(route));
  const [allLines, strongLines] = [linesOf(messages), linesOf(messages.filter(({ isFaded }) => !isFaded))];
  const isFree = (box: Box, isFaded = false) =>
    isFreeForLabel(box, { ...obstacles, occupiedBoxes }) &&
    !(isFaded ? allLines : strongLines).some(({ a, b }) => segmentIntersectsBox(a, b, box, 1));

  const placements = new Map<number, MessageLabelPlacement>();
  const labeledGroups = new Set<string>();
  for (const [i, { id, sharedLabelGroup, routeDistance, labelWidth, isFaded }] of messages.entries()) {
    if (labelWidth === 0 || placements.size >= MAX_LABELS || labeledGroups.has(sharedLabelGroup)) continue;
    const spot = Object.values(messageLabelCandidates).find((spot) =>
      isFree(messageLabelBox(glyphCenters[i]!, spot, labelWidth), isFaded),
    );
    if (!spot) continue;
    labeledGroups.add(sharedLabelGroup);
    occupiedBoxes.push(messageLabelBox(glyphCenters[i]!, spot, labelWidth));
    // A label follows its glyph between `minDistance` and `maxDistance`, so equal values pin it to one point.
    placements.set(id, { ...spot, minDistance: routeDistance, maxDistance: routeDistance });
  }
  return placements;
}
