/**
 * Pans and zooms the range of time that the space-time diagram shows, and splits it into tiles: ranges of equal length
 * whose events are fetched together. The zoom is continuous, and the range can move past the end of the run.
 */
import type { Micros } from '../../../sim/state/types.ts';
import {
  type AxisScale,
  timeAtLeftEdge,
  type OriginLimits,
  panOrigin,
  timeAtRightEdge,
  xOfTime,
  zoomOrigin,
} from '../time-axis/scale.ts';
import { tilesCovering, type Tiling } from '../time-axis/tiling.ts';
import { ZOOM_LEVEL_SPANS } from '../time-axis/zoom-steps.ts';

/** The position of the axis and how much time it shows, whatever the width of the plot. */
export interface DiagramWindow {
  /** The time at `ORIGIN_FRACTION` of the plot's width. */
  readonly origin: Micros;
  readonly span: Micros;
}

const MIN_SPAN = 4_000;
const MAX_SPAN = ZOOM_LEVEL_SPANS.at(-1)!;
/** The position of the origin, as a fraction of the width. */
const ORIGIN_FRACTION = 0.6;
const ORIGIN_LIMITS: OriginLimits = { min: 0, max: Infinity };
/** The fraction of the width that stays free on each side of a fitted range. */
const PADDING = 0.12;
/** A window is at most this many tiles wide, and normally at least half as many. */
const MAX_TILES = 4;
const MIN_TILE_LENGTH = 1000;

const clampSpan = (span: Micros): Micros => Math.max(MIN_SPAN, Math.min(MAX_SPAN, span));

/** With the default width of 1, x coordinates are fractions of the plot. */
export const diagramScale = (span: Micros, width = 1): AxisScale => ({
  scale: width / span,
  originX: ORIGIN_FRACTION * width,
  width,
});

/** The times at the left and right edges. `from` is negative near the start of the run. */
export function windowRange({ origin, span }: DiagramWindow): { readonly from: Micros; readonly to: Micros } {
  const axis = diagramScale(span);
  return { from: timeAtLeftEdge(origin, axis), to: timeAtRightEdge(origin, axis) };
}

export const panWindow = ({ origin, span }: DiagramWindow, offset: Micros): DiagramWindow => ({
  origin: panOrigin(origin, offset, ORIGIN_LIMITS),
  span,
});

/** Multiplies the span by a factor. The time `at` stays in place. */
export function zoomWindow(window: DiagramWindow, at: Micros, factor: number): DiagramWindow {
  const span = clampSpan(window.span * factor);
  const previousScale = diagramScale(window.span);
  const x = xOfTime(at, window.origin, previousScale);
  return { origin: zoomOrigin(window.origin, x, previousScale, diagramScale(span), ORIGIN_LIMITS), span };
}

/** The window that is centered on a time range and shows all of it. */
export function fitWindow(from: Micros, to: Micros): DiagramWindow {
  const span = clampSpan((to - from) / (1 - 2 * PADDING));
  return { origin: (from + to - span) / 2 + ORIGIN_FRACTION * span, span };
}

/** The visible tiles. Their length changes only by doubling, so that a small zoom fetches nothing new. */
export function diagramTiling(window: DiagramWindow): Tiling {
  const { from, to } = windowRange(window);
  const doublings = Math.max(0, Math.ceil(Math.log2(window.span / MAX_TILES / MIN_TILE_LENGTH)));
  return tilesCovering(from, to, MIN_TILE_LENGTH * 2 ** doublings);
}
