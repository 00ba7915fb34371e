/** Places the labels of messages that aren't moving. Each goes in a free position by its glyph (icon), or is omitted. */
import { cross } from 'd3';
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
/** A closer label would seem to name the arrow. */
const ARROW_CLEARANCE = 10;
/** A new reply is between its server and the request's arrow, so its label may move this many pixels along its route. */
const SHIFTS_BESIDE_ARROW = [0, 12, 24, 36, 48, 60, 72];
/** Half the size of a glyph, including its border. */
const GLYPH_HALF_SIZE = 15;

export const glyphBox = ({ route, routeDistance }: StationaryMessage): Box =>
  boxAround(pointOnRoute(route, routeDistance), { width: 2 * GLYPH_HALF_SIZE, height: 2 * GLYPH_HALF_SIZE });

export const isFreeForLabel = (box: Box, obstacles: Obstacles): boolean =>
  boxContains(obstacles.frame, box) &&
  !obstacles.occupiedBoxes.some((other) => boxesOverlap(box, other)) &&
  obstacles.serverPositions.every((position) => distanceToBox(position, box) >= obstacles.serverClearanceRadius);

/** The labels also avoid the messages' lines and `arrows`. */
export function placeStationaryLabels(
  messages: readonly StationaryMessage[],
  obstacles: Obstacles,
  arrows: readonly MessageRoute[] = [],
): ReadonlyMap<number, MessageLabelPlacement> {
  const occupiedBoxes: Box[] = [...obstacles.occupiedBoxes, ...messages.map(glyphBox)];
  const linesOf = (some: readonly StationaryMessage[]) => some.flatMap(({ route }) => routeSegments(route));
  const arrowLines = arrows.flatMap((route) => routeSegments(route));
  const [allLines, strongLines] = [linesOf(messages), linesOf(messages.filter(({ isFaded }) => !isFaded))];
  const isFree = (box: Box, isFaded = false) =>
    isFreeForLabel(box, { ...obstacles, occupiedBoxes }) &&
    !arrowLines.some(({ a, b }) => segmentIntersectsBox(a, b, box, ARROW_CLEARANCE)) &&
    !(isFaded ? allLines : strongLines).some(({ a, b }) => segmentIntersectsBox(a, b, box, 1));

  const placements = new Map<number, MessageLabelPlacement>();
  const labeledGroups = new Set<string>();
  for (const { id, sharedLabelGroup, route, routeDistance, labelWidth, isFaded } of messages) {
    if (labelWidth === 0 || placements.size >= MAX_LABELS || labeledGroups.has(sharedLabelGroup)) continue;
    const shifts = arrows.length > 0 && !isFaded ? SHIFTS_BESIDE_ARROW : [0];
    const place = cross(shifts, Object.values(messageLabelCandidates), (shift, spot) => {
      const distance = Math.min(route.length, routeDistance + shift);
      return { spot, distance, box: messageLabelBox(pointOnRoute(route, distance), spot, labelWidth) };
    }).find(({ box }) => isFree(box, isFaded));
    if (!place) continue;
    labeledGroups.add(sharedLabelGroup);
    occupiedBoxes.push(place.box);
    // A label follows its glyph between `minDistance` and `maxDistance`, so equal values pin it to one point.
    placements.set(id, { ...place.spot, minDistance: place.distance, maxDistance: place.distance });
  }
  return placements;
}
