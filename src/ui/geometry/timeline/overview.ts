/** Lays out the overview, a single line that shows the terms and key events of the whole run. */
import type { Term } from '../../../raft/core/types.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { RoleSegment } from './role-bars.ts';

/** The overview's span grows in this many steps per doubling, so that it isn't redrawn for every event. */
const STEPS_PER_DOUBLING = 4;
const SHORTEST_SPAN = 400_000;

/** Returns the time that the overview shows, which is the run's length rounded up to the next step. */
export function overviewSpan(end: Micros, shortest: Micros = SHORTEST_SPAN): Micros {
  const step = Math.ceil(STEPS_PER_DOUBLING * Math.log2(Math.max(1, end / shortest)));
  return Math.round(shortest * 2 ** (step / STEPS_PER_DOUBLING));
}

interface OverviewBand {
  readonly x: number;
  readonly width: number;
  readonly term: Term;
  readonly hasLeader: boolean;
}

/**
 * Returns a band for each period with one term and with or without a leader. A band that is narrower than a pixel is
 * merged into the previous band.
 */
export function overviewBands(segments: readonly RoleSegment[], end: Micros, scale: number): readonly OverviewBand[] {
  const bands: OverviewBand[] = [];
  segments.forEach(({ at, role, term }, i) => {
    const x = at * scale;
    const endX = Math.min(end, segments[i + 1]?.at ?? end) * scale;
    const hasLeader = role === 'leader';
    const previousBand = bands.at(-1);
    const isSame = previousBand !== undefined && previousBand.term === term && previousBand.hasLeader === hasLeader;
    if (previousBand && (isSame || endX - x < 1))
      bands[bands.length - 1] = { ...previousBand, width: Math.max(previousBand.width, endX - previousBand.x) };
    else bands.push({ x, width: Math.max(0, endX - x), term, hasLeader });
  });
  return bands;
}

/**
 * The kinds of marks in the overview. Each has its own vertical position, so marks rarely overlap. 'act' is a command
 * that isn't a fault.
 */
export type OverviewMarkKind = 'election' | 'fault' | 'act' | 'write' | 'commit' | 'violation';

interface OverviewMark {
  readonly x: number;
  readonly kind: OverviewMarkKind;
}

/**
 * The minimum distance between marks of one kind, in pixels. Ordinary commands are spaced more widely, to leave room
 * for faults.
 */
const MARK_SPACING = 3;
const COMMAND_SPACING = 7;

/** Positions the marks and drops those that are too close together. `scale` is in pixels per microsecond. */
export function overviewMarks(
  marks: readonly { readonly at: Micros; readonly kind: OverviewMarkKind }[],
  scale: number,
): readonly OverviewMark[] {
  const lastXByKind = new Map<OverviewMarkKind, number>();
  const visibleMarks: OverviewMark[] = [];
  for (const { at, kind } of marks) {
    const x = at * scale;
    const previousX = lastXByKind.get(kind);
    if (previousX !== undefined && x - previousX < (kind === 'act' ? COMMAND_SPACING : MARK_SPACING)) continue;
    lastXByKind.set(kind, x);
    visibleMarks.push({ x, kind });
  }
  // Ordinary commands come first, so that all other marks are drawn on top of them.
  return [...visibleMarks.filter(({ kind }) => kind === 'act'), ...visibleMarks.filter(({ kind }) => kind !== 'act')];
}
