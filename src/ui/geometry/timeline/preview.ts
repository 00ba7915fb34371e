/** A scenario's end as a small picture: rows of servers in a box, over them the timeline or the logs (design §7a). */
import type { Micros } from '../../../sim/state/types.ts';
import type { RolePiece, ScaledTimeRange } from './role-bars.ts';

export interface PreviewLayout {
  /** Of the picture, in its own units; it is scaled to its place. */
  readonly width: number;
  readonly height: number;
  /** Where timeline and logs begin. */
  readonly left: number;
  /** Pixels for timeline and logs. */
  readonly room: number;
  /** From one row to the next, and the middle of the first. */
  readonly row: number;
  readonly first: number;
  /** By how much it is made smaller: its texts are so much larger in its units. */
  readonly shrunk: number;
}

const WIDTH = 372;
const HEIGHT = 137;
/** Room of the servers' ids, and behind the end. */
const LEFT = 42;
const RIGHT = 12;
/** Middle of the first row; the last is as far from the foot. */
const EDGE = 20;
/** Rows nearer than this would lay bullets on each other; further apart they would not be seen as one picture. */
const CLOSEST = 21;
const FURTHEST = 49;

export function previewLayout(servers: number): PreviewLayout {
  const steps = Math.max(1, servers) - 1;
  const row = Math.min(FURTHEST, Math.max(CLOSEST, steps === 0 ? 0 : (HEIGHT - 2 * EDGE) / steps));
  const height = Math.max(HEIGHT, steps * row + 2 * EDGE);
  // A larger cluster is drawn in a larger box of the same shape.
  const width = (WIDTH * height) / HEIGHT;
  return {
    width,
    height,
    left: LEFT,
    room: width - LEFT - RIGHT,
    row,
    first: (height - steps * row) / 2,
    shrunk: height / HEIGHT,
  };
}

/** Half a bullet: of two that begin a row and would lie on each other the later one stands for both. */
const BULLET = 10;

/** The pieces of a row as its bullets tell them. */
export function previewPieces(pieces: readonly RolePiece[], { from, scale }: ScaledTimeRange): readonly RolePiece[] {
  const first = pieces.findLastIndex(({ at }) => (at - from) * scale < 2 * BULLET);
  return first < 1 ? pieces : [{ ...pieces[first]!, at: pieces[0]!.at }, ...pieces.slice(first + 1)];
}

/** The stretch of a timeline that fills the room: from where it begins to the scenario's end. */
export function previewTimeRange(timeline: { readonly from: Micros }, end: Micros, room: number): ScaledTimeRange {
  const to = Math.max(end, timeline.from + 1);
  return { from: timeline.from, to, scale: room / (to - timeline.from) };
}
