/**
 * Lays out the space-time diagram's messages as strokes (lines), collapses heartbeats, and finds a stroke by position.
 */
import { least } from 'd3';
import type { TimelineMessage } from '../../../history/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { crossesPath } from '../paths.ts';
import { distanceToSegment, type Point } from '../plane.ts';
import { type CollapsedHeartbeats, collapseHeartbeats, areHeartbeatsCrowded } from '../timeline/heartbeat-rounds.ts';
import {
  lostMessageEndY,
  strokeStyleOf,
  type BlockedMessageEndY,
  StrokeGroups,
  type StrokeMessage,
  type StrokeStyle,
  type StrokePath,
} from '../timeline/strokes.ts';
import { isHeartbeatTraffic } from '../message-priority.ts';

export interface PlacedStroke<Message extends StrokeMessage = TimelineMessage> {
  readonly message: Message;
  /** The line runs from `a`, where the message is sent, to `b`. */
  readonly a: Point;
  readonly b: Point;
  readonly lineStyle: StrokeStyle;
}
export interface PlacedStrokes {
  readonly strokes: readonly PlacedStroke[];
  /** The heartbeat rounds that are collapsed into ticks. */
  readonly heartbeatRounds: CollapsedHeartbeats;
}
export interface StrokePlacementInput {
  readonly messages: readonly TimelineMessage[];
  /** The time at x = 0. */
  readonly originTime: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
  readonly rowY: (server: number, client?: number) => number | undefined;
  /** Returns the y at which a message over a cut link ends. */
  readonly blockedMessageEndY: BlockedMessageEndY;
  /** Whether the user has chosen to collapse heartbeats and their replies. */
  readonly collapsesHeartbeats: boolean;
  /** Half the height of a heartbeat tick. */
  readonly heartbeatTickHalfHeight: number;
  /** The earliest time at which the user could deliver a held message, or null if no message is held. */
  readonly earliestHeldDeliveryAt: Micros | null;
}

const CROSS_ARM_LENGTH = 4;
/** A message that is held in the network has no arrival time, so its line is at least this many pixels wide. */
const MIN_HELD_MESSAGE_WIDTH = 24;

export function placeStrokes({
  messages,
  originTime,
  scale,
  rowY,
  blockedMessageEndY,
  collapsesHeartbeats,
  heartbeatTickHalfHeight,
  earliestHeldDeliveryAt,
}: StrokePlacementInput): PlacedStrokes {
  const heartbeatsAreCrowded = areHeartbeatsCrowded(messages, scale);
  const placed: PlacedStroke[] = [];
  const heartbeats: TimelineMessage[] = [];
  for (const message of messages) {
    const y0 = rowY(message.from, message.client);
    const y1 = rowY(message.to, message.client);
    if (y0 === undefined || y1 === undefined) continue;
    const x0 = (message.sentAt - originTime) * scale;
    if ((collapsesHeartbeats || heartbeatsAreCrowded) && isHeartbeatTraffic(message.kind)) {
      if (message.kind === 'heartbeat') heartbeats.push(message);
      continue;
    }
    const lossCause = message.end !== 'arrived' && message.end !== 'inFlight' ? message.end : null;
    const x1 = Number.isFinite(message.endAt)
      ? (message.endAt - originTime) * scale
      : Math.max(
          x0 + MIN_HELD_MESSAGE_WIDTH,
          earliestHeldDeliveryAt === null ? 0 : (earliestHeldDeliveryAt - originTime) * scale,
        );
    const y = lossCause ? lostMessageEndY(lossCause, y0, y1, blockedMessageEndY(y0, y1, message.sentAt)) : y1;
    placed.push({
      message,
      a: { x: x0, y: y0 },
      b: { x: x1, y },
      lineStyle: lossCause ? 'lost' : strokeStyleOf(message.kind),
    });
  }
  const x = (at: Micros) => (at - originTime) * scale;
  return { strokes: placed, heartbeatRounds: collapseHeartbeats(heartbeats, x, rowY, heartbeatTickHalfHeight) };
}

/** Merges the messages into one path per style and term. */
export function strokePaths(strokes: readonly PlacedStroke<StrokeMessage>[]): readonly StrokePath[] {
  const groups = new StrokeGroups();
  for (const { message, a, b, lineStyle } of strokes) groups.add(message, lineStyle, a, b, message.end === 'arrived');
  return groups.paths();
}

/** Returns a path with a cross at the end of each lost message. */
export const lostMessageCrossesPath = (strokes: readonly PlacedStroke<StrokeMessage>[]): string =>
  crossesPath(
    strokes.filter(({ lineStyle }) => lineStyle === 'lost').map(({ b }) => b),
    CROSS_ARM_LENGTH,
  );

/** Returns the message nearest to `p`, or null if none is within `maxDistance` pixels. */
export function placedStrokeAt<Stroke extends PlacedStroke<StrokeMessage>>(
  strokes: readonly Stroke[],
  p: Point,
  maxDistance: number,
): Stroke | null {
  const nearbyStrokes = strokes.filter(({ a, b }) => distanceToSegment(p, a, b) <= maxDistance);
  return least(nearbyStrokes, ({ a, b }) => distanceToSegment(p, a, b)) ?? null;
}
