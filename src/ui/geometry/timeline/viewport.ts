/**
 * The timeline's use of the time axis: it zooms in fixed steps and never moves past the end of the run. While the playhead is
 * in the past, the axis stays in place and the playhead moves along it.
 */
import type { Micros } from '../../../sim/state/types.ts';
import { type AxisScale, leftEdge, type OriginLimits, panOrigin, rightEdge } from '../time-axis/scale.ts';
import { tilesCovering, type Tiling } from '../time-axis/tiling.ts';
import { clampStep, WINDOW_STEPS } from '../time-axis/zoom-steps.ts';

/** The position of the origin, as a fraction of the width. */
const NOW_FRACTION = 0.86;
const TILES_ACROSS = 4;
/** A playhead that has left the plot on the left comes back at this fraction of the width. */
const REENTRY_FRACTION = 0.3;
/** Pixels to the left of the start of the run, so that its first marks are not cut in half. */
const INSET = 16;

/** Tiles start at whole pixels, so that there is no seam between them. */
export interface TimelineScale extends AxisScale {
  /** The zoom level, as an index in `WINDOW_STEPS`. */
  readonly step: number;
  /** The length of a tile, in microseconds and in pixels. */
  readonly tile: Micros;
  readonly tilePx: number;
}

export interface RunExtent {
  readonly now: Micros;
  /** The end of the recorded history; never before `now`. */
  readonly end: Micros;
}

/** `ahead`: the minimum number of pixels to the right of the origin, for the playhead's flag. */
export function timelineScale(step: number, width: number, ahead = 0): TimelineScale {
  const tile = WINDOW_STEPS[clampStep(step)]! / TILES_ACROSS;
  const tilePx = Math.max(1, Math.round(width / TILES_ACROSS));
  const nowX = Math.round(Math.min(width * NOW_FRACTION, width - ahead));
  return { step, tile, tilePx, scale: tilePx / tile, nowX, width };
}

/** The visible tiles, and one more on the left, because a tile's strokes and labels extend past its right end. */
export const timelineTiling = (origin: Micros, axis: TimelineScale): Tiling =>
  tilesCovering(leftEdge(origin, axis) - axis.tile, rightEdge(origin, axis), axis.tile);

export const timelineLimits = (end: Micros, { nowX, scale }: AxisScale): OriginLimits => ({
  min: Math.min((nowX - INSET) / scale, end),
  max: end,
});

/** The playhead pushes the axis forward, moves freely while it is visible, and is brought back when it leaves on the left. */
export function followedOrigin(previousOrigin: Micros, { now, end }: RunExtent, axis: AxisScale): Micros {
  const origin = Math.min(previousOrigin, end);
  if (now >= origin) return now;
  if (now >= leftEdge(origin, axis)) return origin;
  return panOrigin(now, (axis.nowX - REENTRY_FRACTION * axis.width) / axis.scale, timelineLimits(end, axis));
}
