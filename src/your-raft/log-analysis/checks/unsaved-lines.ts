/**
 * Finds out whether a crash can have undone what a server printed. State lines don't show restarts, and a server may
 * print a change before it is on disk.
 */
import type { Observation, ObservedRun } from '../observation.ts';
import { lastIndexOf } from '../observed-log.ts';

/** A server that keeps printing for longer than this after a change, in milliseconds or lines, must have persisted it. */
const MAX_WRITE_TIME_MS = 250;
export const MAX_LOST_LINES = 32;
const MAX_LOST_LINES_WITHOUT_TIMES = 2;

/** Whether a server can print `later` after a crash has undone `lines`, which are its last ones before the crash. */
export function canCrashUndo(
  lines: readonly Observation[],
  later: Observation,
  { mayLoseCommitted = false } = {},
): boolean {
  const [first, last] = [lines[0], lines.at(-1)];
  if (first === undefined || last === undefined || lines.length > MAX_LOST_LINES) return false;
  const isRecent =
    first.time === null || last.time === null
      ? lines.length <= MAX_LOST_LINES_WITHOUT_TIMES
      : last.time - first.time <= MAX_WRITE_TIME_MS;
  const highestKeptIndex = later.log ? lastIndexOf(later.log) : later.term! > 0 ? Infinity : 0;
  // A leader's term was on disk before it asked for votes, and a committed entry must also survive a restart.
  const wasSaved = (line: Observation): boolean =>
    line.mayNotBePersisted === false ||
    (line.role === 'leader' && (line.term! > later.term! || line.votedFor !== later.votedFor)) ||
    (!mayLoseCommitted && line.commitIndex! > highestKeptIndex);
  return isRecent && !lines.some(wasSaved);
}

/**
 * Whether a restart whose line is missing explains the state line at `position`. `isUndone` selects the server's
 * earlier lines that it contradicts.
 */
export function mayFollowMissingRestart(
  { format, observations, isLiteral }: ObservedRun,
  position: number,
  isUndone: (line: Observation) => boolean,
  { mayLoseCommitted = false } = {},
): boolean {
  if (format !== 'stateLines' || isLiteral) return false;
  const later = observations[position]!;
  const undoneLines: Observation[] = [];
  for (let i = position - 1; i >= 0 && undoneLines.length <= MAX_LOST_LINES; i--) {
    const line = observations[i]!;
    if (line.server !== later.server) continue;
    if (isUndone(line)) undoneLines.unshift(line);
    else if (undoneLines.length > 0) break;
  }
  return canCrashUndo(undoneLines, later, { mayLoseCommitted });
}
