/** Finds the message under the pointer in the timeline. */
import type { ServerId } from '../../../raft/core/types.ts';
import type { TimelineMessage } from '../../../history/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { distanceToSegment, nearestFraction, type Point } from '../plane.ts';
import { isHeartbeatTraffic } from '../message-priority.ts';
import { areHeartbeatsCrowded, type RowY } from './heartbeat-rounds.ts';

/** The maximum distance from the pointer to a message's line, in pixels. */
const MAX_POINTER_DISTANCE = 6;

interface MessageHit {
  readonly message: TimelineMessage;
  /** The position along the line, from 0 at the send to 1 at the end. */
  readonly fraction: number;
}

/** Returns the message whose line is nearest to the point, or null if none is close. `x` maps times to pixels. */
export function timelineMessageAt(
  messages: readonly TimelineMessage[],
  point: Point,
  x: (at: Micros) => number,
  rowY: RowY,
  pixelsPerMicrosecond: number,
): MessageHit | null {
  const areHeartbeatsCollapsed = areHeartbeatsCrowded(messages, pixelsPerMicrosecond);
  let best: MessageHit | null = null;
  let bestDistance = MAX_POINTER_DISTANCE;
  for (const message of messages) {
    // Heartbeats that are too close together are not drawn as separate lines, so they can't be hit.
    if (areHeartbeatsCollapsed && isHeartbeatTraffic(message.kind)) continue;
    const ends = endsOf(message, x, rowY);
    if (!ends) continue;
    const pointerDistance = distanceToSegment(point, ...ends);
    if (pointerDistance >= bestDistance) continue;
    bestDistance = pointerDistance;
    best = { message, fraction: nearestFraction(point, ...ends) };
  }
  return best;
}

function endsOf(
  { from, to, sentAt, endAt }: { from: ServerId; to: ServerId; sentAt: Micros; endAt: Micros },
  x: (at: Micros) => number,
  rowY: RowY,
): readonly [Point, Point] | null {
  const [fromY, toY] = [rowY(from), rowY(to)];
  if (fromY === undefined || toY === undefined || !Number.isFinite(endAt)) return null;
  return [
    { x: x(sentAt), y: fromY },
    { x: x(endAt), y: toY },
  ];
}
