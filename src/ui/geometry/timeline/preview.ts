/** The layout of a scenario's thumbnail, which has one row per server and shows either the timeline or the logs. */
import type { Micros } from '../../../sim/state/types.ts';
import type { RoleSegment, ScaledTimeRange } from './role-bars.ts';

export interface PreviewLayout {
  /** The size of the SVG's `viewBox`. The thumbnail is scaled to fit its card. */
  readonly width: number;
  readonly height: number;
  /** The x at which the timeline or the logs start. */
  readonly left: number;
  /** The width that is available for the timeline or the logs. */
  readonly contentWidth: number;
  /** The distance between rows. `firstRowY` is the y of the first row's middle. */
  readonly rowSpacing: number;
  readonly firstRowY: number;
  /** The factor by which the thumbnail is scaled down. Font sizes are multiplied by it to compensate. */
  readonly fontScale: number;
}

const WIDTH = 372;
const HEIGHT = 137;
/** The left margin, which holds the server labels, and the right margin. */
const LEFT_MARGIN = 42;
const RIGHT_MARGIN = 12;
/** The distance from the top and bottom edges to the middle of the nearest row. */
const VERTICAL_MARGIN = 20;
/**
 * The limits of the row spacing. Closer rows would make bullets overlap, and rows farther apart would look unrelated.
 */
const MIN_ROW_SPACING = 21;
const MAX_ROW_SPACING = 49;

export function previewLayout(servers: number): PreviewLayout {
  const gapCount = Math.max(1, servers) - 1;
  const row = Math.min(
    MAX_ROW_SPACING,
    Math.max(MIN_ROW_SPACING, gapCount === 0 ? 0 : (HEIGHT - 2 * VERTICAL_MARGIN) / gapCount),
  );
  const height = Math.max(HEIGHT, gapCount * row + 2 * VERTICAL_MARGIN);
  // A larger cluster gets a larger box with the same aspect ratio.
  const width = (WIDTH * height) / HEIGHT;
  return {
    width,
    height,
    left: LEFT_MARGIN,
    contentWidth: width - LEFT_MARGIN - RIGHT_MARGIN,
    rowSpacing: row,
    firstRowY: (height - gapCount * row) / 2,
    fontScale: height / HEIGHT,
  };
}

/** The radius of a term's bullet. */
const BULLET_RADIUS = 10;

/** Merges the segments at the start of a row whose bullets would overlap, and keeps the last of them. */
export function previewSegments(
  segments: readonly RoleSegment[],
  { from, scale }: ScaledTimeRange,
): readonly RoleSegment[] {
  const lastOverlappingIndex = segments.findLastIndex(({ at }) => (at - from) * scale < 2 * BULLET_RADIUS);
  return lastOverlappingIndex < 1
    ? segments
    : [{ ...segments[lastOverlappingIndex]!, at: segments[0]!.at }, ...segments.slice(lastOverlappingIndex + 1)];
}

/** Returns the time range from the timeline's start to the scenario's end, scaled to fill the width. */
export function previewTimeRange(
  timeline: { readonly from: Micros },
  end: Micros,
  availableWidth: number,
): ScaledTimeRange {
  const to = Math.max(end, timeline.from + 1);
  return { from: timeline.from, to, scale: availableWidth / (to - timeline.from) };
}
