/** Places the label of an arrow, which has no glyph to stay next to. */
import { cross, least, min, range } from 'd3';
import { type Box, boxAround, distanceToBox, segmentDistanceToBox, segmentIntersectsBox } from '#ui/geometry/plane.ts';
import { type MessageRoute, pointOnRoute, routeSegments } from './routes.ts';
import { isFreeForLabel, type Obstacles, type StationaryMessage } from './stationary-labels.ts';

const LABEL_HEIGHT = 18;
/** The label belongs this far to the arrow's right, because the reply is on its left. */
const SIDE_GAP = 14;
/** From the middle of the arrow to the middle of the label, in pixels. */
const OFFSETS = cross(range(-120, 121, 8), range(-60, 61, 6));
/** A label that is farther from its arrow would seem to name another link. */
const MAX_DISTANCE = 30;
/** Each is as bad as this many pixels of distance. */
const COST = { coveredLine: 14, coveredArrow: 70 };

/** Returns the best free place, or undefined if there is none near the arrow. */
export function placeArrowLabel(
  arrow: MessageRoute,
  width: number,
  others: readonly StationaryMessage[],
  obstacles: Obstacles,
): Box | undefined {
  const middle = pointOnRoute(arrow, arrow.length / 2);
  const ideal = { x: middle.x - SIDE_GAP * Math.sin(arrow.angle), y: middle.y + SIDE_GAP * Math.cos(arrow.angle) };
  const [ownLines, otherLines] = [routeSegments(arrow), others.flatMap(({ route }) => routeSegments(route))];
  const replies = others.filter(({ isFaded }) => !isFaded);
  const seemsToNameReply = (box: Box): boolean =>
    replies.some(({ route }) => distanceToRoute(route, box) < distanceToRoute(arrow, box));
  const places = OFFSETS.map(([x, y]) =>
    boxAround({ x: middle.x + x, y: middle.y + y }, { width, height: LABEL_HEIGHT }),
  );
  return least(
    places.filter(
      (box) => distanceToBox(middle, box) <= MAX_DISTANCE && isFreeForLabel(box, obstacles) && !seemsToNameReply(box),
    ),
    (box) =>
      distanceToBox(ideal, box) +
      COST.coveredLine * otherLines.filter(({ a, b }) => segmentIntersectsBox(a, b, box)).length +
      (ownLines.some(({ a, b }) => segmentIntersectsBox(a, b, box, 7)) ? COST.coveredArrow : 0),
  );
}

const distanceToRoute = (route: MessageRoute, box: Box): number =>
  min(routeSegments(route), ({ a, b }) => segmentDistanceToBox(a, b, box))!;
