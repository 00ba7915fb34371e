/** Messages of the space-time diagram: where each runs, which routine is folded, what the pointer means. */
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
  /** Heartbeat rounds that are folded. */
  readonly rounds: FoldedRounds;
}
export interface StrokePlacementInput {
  readonly strokes: readonly TimelineMessage[];
  /** Time at x = 0. */
  readonly base: Micros;
  readonly scale: number;
  readonly rowY: (server: number, client?: number) => number | undefined;
  readonly stopY: StopY;
  /** The reader wants heartbeat rounds and their answers folded. */
  readonly fold: boolean;
  /** Half of the height of a tick. */
  readonly tick: number;
  /** When what waits for the reader could arrive at the earliest; null: nothing does. */
  readonly next: Micros | null;
}

const CROSS = 4;
/** A held message has no end yet: it leaves its row and waits so many pixels on. */
const HELD = 24;

export function placeStrokes({
  strokes,
  base,
  scale,
  rowY,
  stopY,
  fold,
  tick,
  next,
}: StrokePlacementInput): PlacedStrokes {
  const close = roundsAreClose(strokes, scale);
  const placed: PlacedStroke[] = [];
  const beats: TimelineMessage[] = [];
  for (const stroke of strokes) {
    const y0 = rowY(stroke.from, stroke.client);
    const y1 = rowY(stroke.to, stroke.client);
    if (y0 === undefined || y1 === undefined) continue;
    const x0 = (stroke.sentAt - base) * scale;
    if ((fold || close) && isHeartbeatTraffic(stroke.kind)) {
      if (stroke.kind === 'heartbeat') beats.push(stroke);
      continue;
    }
    const lost = stroke.end !== 'arrived' && stroke.end !== 'flying' ? stroke.end : null;
    const x1 = Number.isFinite(stroke.endAt)
      ? (stroke.endAt - base) * scale
      : Math.max(x0 + HELD, next === null ? 0 : (next - base) * scale);
    const y = lost ? lostMessageEndY(lost, y0, y1, stopY(y0, y1, stroke.sentAt)) : y1;
    placed.push({ stroke, a: { x: x0, y: y0 }, b: { x: x1, y }, look: lost ? 'lost' : strokeStyleOf(stroke.kind) });
  }
  const x = (at: Micros) => (at - base) * scale;
  return { strokes: placed, rounds: foldRounds(beats, x, rowY, tick) };
}

/** As few paths as there are looks. */
export function strokePaths(strokes: readonly PlacedStroke[]): readonly StrokePath[] {
  const groups = new StrokeGroups();
  for (const { stroke, a, b, look } of strokes) groups.add(stroke, look, a, b, stroke.end === 'arrived');
  return groups.paths();
}

/** A cross where each was lost. */
export const strokeCrosses = (strokes: readonly PlacedStroke[]): string =>
  crossesPath(
    strokes.filter(({ look }) => look === 'lost').map(({ b }) => b),
    CROSS,
  );

/** The message that a pointer at `p` means, within so many pixels; of equals the one that ends last. */
export function placedStrokeAt(strokes: readonly PlacedStroke[], p: Point, reach: number): PlacedStroke | null {
  const near = strokes.filter(({ a, b }) => distanceToSegment(p, a, b) <= reach);
  return least(near, ({ a, b }) => distanceToSegment(p, a, b)) ?? null;
}
