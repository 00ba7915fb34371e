/** The line of one branch. A run's branches are stacked vertically and share the timeline's time axis. */
import type { BranchId, BranchInfo } from '../../../history/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { newPath } from '../paths.ts';

export interface BranchLane {
  readonly id: BranchId;
  /** The y of the branch's line. */
  readonly y: number;
  /** Path data for the visible part of the line, or '' if none is visible. */
  readonly line: string;
  /**
   * The point on the parent's line at which the branch forks. Null if there is no parent or the point is out of view.
   */
  readonly fork: { readonly x: number; readonly y: number } | null;
  /**
   * The x of the mark for the command that created the branch. This and the next two fields are null if the mark is
   * absent or out of view.
   */
  readonly commandX: number | null;
  readonly leaderX: number | null;
  readonly endX: number | null;
}

/** The horizontal distances from the fork to the end of the curve, and to the command's mark. */
const BEND = 22;
const COMMAND_OFFSET = 30;

/**
 * Lays out the branches in lanes of `height` pixels. The time `base` is at x = 0, and lines are clipped to the x range
 * from `minX` to `maxX`.
 */
export function layOutBranchLanes(
  branches: readonly BranchInfo[],
  height: number,
  { base, scale, minX, maxX }: { base: Micros; scale: number; minX: number; maxX: number },
): readonly BranchLane[] {
  const middle = (i: number) => (i + 0.5) * height;
  const ifVisible = (x: number) => (x >= minX && x <= maxX ? x : null);
  return branches.map(({ id, parent, fork: { now: forkAt }, end, leader }, i) => {
    const y = middle(i);
    const parentIndex = branches.findIndex((other) => other.id === parent);
    const start = (forkAt - base) * scale;
    const parentY = parentIndex < 0 ? null : middle(parentIndex);
    const stop = Math.max((end.now - base) * scale, parentY === null ? start : start + COMMAND_OFFSET);
    const isBent = parentY !== null && start >= minX;
    const [from, to] = [Math.max(start, minX), Math.min(stop, maxX)];
    return {
      id,
      y,
      line: to <= from ? '' : isBent ? curved(from, parentY, y, to) : straight(from, to, y),
      fork: isBent && start <= maxX ? { x: start, y: parentY } : null,
      commandX: parentY === null ? null : ifVisible(start + COMMAND_OFFSET),
      leaderX: leader && ifVisible((leader.at - base) * scale),
      endX: ifVisible(stop),
    };
  });
}

function straight(from: number, to: number, y: number): string {
  const path = newPath();
  path.moveTo(from, y);
  path.lineTo(to, y);
  return path.toString();
}

/** Returns a line that curves from the parent's lane into the branch's own lane. */
function curved(from: number, parentY: number, y: number, to: number): string {
  const path = newPath();
  path.moveTo(from, parentY);
  path.bezierCurveTo(from + BEND * 0.6, parentY, from + BEND * 0.25, y, from + BEND, y);
  path.lineTo(Math.max(to, from + BEND), y);
  return path.toString();
}
