/** Lays out the messages of the space-time diagram, collapses heartbeats, and finds the message under the pointer. */
import { least } from 'd3';
import type { TimelineMessage } from '../../../history/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { crossesPath } from '../paths.ts';
import { distanceToSegment, type Point } from '../plane.ts';
import { type FoldedRounds, foldRounds, roundsAreClose } from '../timeline/heartbeat-rounds.ts';
import {
  lostMessageEndY,
  isHeartbeatTraffic,
  strokeStyleOf,
  type StopY,
  StrokeGroups,
  type StrokeStyle,
  type StrokePath,
} from '../timeline/strokes.ts';

export interface PlacedStroke {
  readonly stroke: TimelineMessage;
  readonly a: Point;
  readonly b: Point;
  readonly look: StrokeStyle;
}
export interface PlacedStrokes {
  readonly strokes: readonly PlacedStroke[];
  /** The heartbeat rounds that are collapsed into ticks. */
  readonly rounds: FoldedRounds;
}
export interface StrokePlacementInput {
  readonly strokes: readonly TimelineMessage[];
  /** The time at x = 0. */
  readonly originTime: Micros;
  /** Pixels per microsecond. */
  readonly scale: number;
  readonly rowY: (server: number, client?: number) => number | undefined;
  /** Returns the y at which a message over a cut link ends. */
  readonly stopY: StopY;
  /** Whether the user has chosen to collapse heartbeats and their replies. */
  readonly collapsesHeartbeats: boolean;
  /** Half the height of a heartbeat tick. */
  readonly tickHalfHeight: number;
  /** The earliest time at which the user could deliver a held message, or null if no message is held. */
  readonly nextDeliveryAt: Micros | null;
}

const CROSS_ARM_LENGTH = 4;
/** A held message has no arrival time, so its line ends at least this many pixels after its start. */
const HELD_LENGTH = 24;

export function placeStrokes({
  strokes,
  originTime,
  scale,
  rowY,
  stopY,
  collapsesHeartbeats,
  tickHalfHeight,
  nextDeliveryAt,
}: StrokePlacementInput): PlacedStrokes {
  const areRoundsClose = roundsAreClose(strokes, scale);
  const placed: PlacedStroke[] = [];
  const heartbeats: TimelineMessage[] = [];
  for (const stroke of strokes) {
    const y0 = rowY(stroke.from, stroke.client);
    const y1 = rowY(stroke.to, stroke.client);
    if (y0 === undefined || y1 === undefined) continue;
    const x0 = (stroke.sentAt - originTime) * scale;
    if ((collapsesHeartbeats || areRoundsClose) && isHeartbeatTraffic(stroke.kind)) {
      if (stroke.kind === 'heartbeat') heartbeats.push(stroke);
      continue;
    }
    // `end` is 'arrived', 'flying' (still in flight), or the reason that the message was lost.
    const lossCause = stroke.end !== 'arrived' && stroke.end !== 'flying' ? stroke.end : null;
    const x1 = Number.isFinite(stroke.endAt)
      ? (stroke.endAt - originTime) * scale
      : Math.max(x0 + HELD_LENGTH, nextDeliveryAt === null ? 0 : (nextDeliveryAt - originTime) * scale);
    const y = lossCause ? lostMessageEndY(lossCause, y0, y1, stopY(y0, y1, stroke.sentAt)) : y1;
    placed.push({
      stroke,
      a: { x: x0, y: y0 },
      b: { x: x1, y },
      look: lossCause ? 'lost' : strokeStyleOf(stroke.kind),
    });
  }
  const x = (at: Micros) => (at - originTime) * scale;
  return { strokes: placed, rounds: foldRounds(heartbeats, x, rowY, tickHalfHeight) };
}

/** Merges the messages into one path per style and term. */
export function strokePaths(strokes: readonly PlacedStroke[]): readonly StrokePath[] {
  const groups = new StrokeGroups();
  for (const { stroke, a, b, look } of strokes) groups.add(stroke, look, a, b, stroke.end === 'arrived');
  return groups.paths();
}

/** Returns a path with a cross at the end of each lost message. */
export const strokeCrosses = (strokes: readonly PlacedStroke[]): string =>
  crossesPath(
    strokes.filter(({ look }) => look === 'lost').map(({ b }) => b),
    CROSS_ARM_LENGTH,
  );

/** Returns the message nearest to `p`, or null if none is within `reach` pixels. */
export function placedStrokeAt(strokes: readonly PlacedStroke[], p: Point, reach: number): PlacedStroke | null {
  const nearbyStrokes = strokes.filter(({ a, b }) => distanceToSegment(p, a, b) <= reach);
  return least(nearbyStrokes, ({ a, b }) => distanceToSegment(p, a, b)) ?? null;
}
