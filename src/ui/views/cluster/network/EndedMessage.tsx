import { inFlightMessageLabel } from '../../../components/text/message-labels.ts';
import { boxAround, boxContains, boxesOverlap, type Box, type Point } from '../../../geometry/plane.ts';
import { messageLabelBox, type MessageLabelPlacement } from '../../../geometry/cluster/message-labels.ts';
import { placeStationaryLabels } from '../../../geometry/cluster/stationary-labels.ts';
import { SERVER_CLEARANCE_RADII } from '../../../geometry/cluster/ring.ts';
import { createRoute, type MessageRoute, pointOnRoute, routePath } from '../../../geometry/cluster/routes.ts';
import { textWidth } from '../../../geometry/text-width.ts';
import { wasDelivered } from '../../../hooks/use-ended-message.ts';
import { FaultShape, MessageShape } from '../../../kit/glyphs/index.ts';
import type { MessageRecord } from '../../../store/index.ts';
import type { ClusterViewLayout } from '../layout/cluster-layout.ts';
import { MESSAGE_GLYPH_HALF_HEIGHT, routeBetween } from '../layout/message-routes.ts';
import { MESSAGE_LABEL_SIZE, SELECTION_RING_RADIUS } from './MovingMessage.tsx';
import styles from './network.module.css';

export interface EndedMessagePlacement {
  readonly message: MessageRecord;
  readonly isLost: boolean;
  /** The part of the route up to the glyph. */
  readonly route: MessageRoute;
  readonly at: Point;
  readonly label: MessageLabelPlacement | undefined;
  /** The areas that the glyph and its label occupy. */
  readonly boxes: readonly Box[];
}

const IS_LABEL_BOLD = true;
const NO_END_CLEARANCE = 0;
const SELECTION_RING_SIZE = { width: 2 * SELECTION_RING_RADIUS, height: 2 * SELECTION_RING_RADIUS };
/**
 * The offsets to try, in pixels to the right of a route. The reply travels just left of the route, so the offset to the
 * left is larger.
 */
const SIDE_OFFSETS = [26, -40];

/** Returns a point near the end of a route, to one side so that the glyph doesn't cover the message's reply. */
function placeBesideReceiver(route: MessageRoute, { frame, occupiedBoxes }: ClusterViewLayout): Point {
  const { x, y } = pointOnRoute(route, Math.max(0, route.length - 0.7 * SELECTION_RING_RADIUS));
  const [sin, cos] = [Math.sin(route.angle), Math.cos(route.angle)];
  const points = SIDE_OFFSETS.map((offset) => ({ x: x - sin * offset, y: y + cos * offset })).filter((point) =>
    boxContains(frame, boxAround(point, SELECTION_RING_SIZE)),
  );
  const isFree = (point: Point) =>
    !occupiedBoxes.some((box) => boxesOverlap(box, boxAround(point, SELECTION_RING_SIZE)));
  return points.find(isFree) ?? points[0] ?? { x, y };
}

/** Puts a delivered message next to its receiver, and a lost one halfway there. Returns null if it has no route. */
export function placeEndedMessage(
  message: MessageRecord,
  clusterLayout: ClusterViewLayout,
): EndedMessagePlacement | null {
  const { positions, ring, occupiedBoxes, frame } = clusterLayout;
  // A message travels the whole way if its receiver was down, or crashed while it was queued ('discarded').
  const isLostOnTheWay = !wasDelivered(message) && message.status !== 'down' && message.status !== 'discarded';
  const fate = isLostOnTheWay ? 'lose' : 'arrive';
  const wholeRoute = routeBetween({ ...message, fate, duplicate: message.isDuplicate }, clusterLayout);
  if (!wholeRoute) return null;
  // The route of a lost message ends where the message is lost.
  const at = isLostOnTheWay
    ? pointOnRoute(wholeRoute, wholeRoute.length)
    : placeBesideReceiver(wholeRoute, clusterLayout);
  const route = createRoute(wholeRoute.from, at, NO_END_CLEARANCE);
  const labelWidth = textWidth(inFlightMessageLabel(message), MESSAGE_LABEL_SIZE, IS_LABEL_BOLD);
  const label = placeStationaryLabels(
    [{ id: message.id, sharedLabelGroup: '', route, routeDistance: route.length, labelWidth }],
    {
      serverPositions: positions.slice(1),
      serverClearanceRadius: ring.serverRadius * SERVER_CLEARANCE_RADII,
      occupiedBoxes,
      frame,
    },
  ).get(message.id);
  const glyphBox = boxAround(at, SELECTION_RING_SIZE);
  const boxes = label ? [glyphBox, messageLabelBox(at, label, labelWidth)] : [glyphBox];
  return { message, isLost: !wasDelivered(message), route, at, label, boxes };
}

/** Draws the selected message where it ended, so that its details still refer to something on the screen. */
export function EndedMessage({ message, isLost, route, at, label }: EndedMessagePlacement) {
  const { kind, term, entryCount } = message;
  const badgeOffset = 0.75 * SELECTION_RING_RADIUS;
  return (
    <g data-ended={isLost ? 'lost' : 'delivered'}>
      <path className={styles.endedRoute} d={routePath(route)} />
      <g transform={`translate(${at.x} ${at.y})`}>
        <circle className={styles.selection} r={SELECTION_RING_RADIUS} />
        <MessageShape kind={kind} term={term} entryCount={entryCount} unit={MESSAGE_GLYPH_HALF_HEIGHT} />
        {isLost && (
          <g transform={`translate(${badgeOffset} ${-badgeOffset})`}>
            <FaultShape kind="circledCross" halfHeight={7.5} />
          </g>
        )}
        {label && (
          <text className={styles.label} data-selected="" x={label.x} y={label.y} textAnchor={label.anchor}>
            {inFlightMessageLabel(message)}
          </text>
        )}
      </g>
    </g>
  );
}
