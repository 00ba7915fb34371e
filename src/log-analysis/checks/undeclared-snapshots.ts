/**
 * Detects state lines that list a compacted log without saying where it starts. Every index in such a log would be
 * misread, and the compaction would look like the loss of committed entries.
 */
import type { Observation, ObservedLog, ServerKey } from '../observation.ts';

export function hasUndeclaredSnapshots(observations: readonly Observation[]): boolean {
  if (observations.some(({ log }) => log !== undefined && log.snapshotIndex > 0)) return false;
  const earlierLines = new Map<ServerKey, { log: ObservedLog; commitIndex: number; hasShrunk: boolean }>();
  for (const { server, role, log, commitIndex } of observations) {
    if (log === undefined || commitIndex === undefined) continue;
    const earlier = earlierLines.get(server);
    const hasShrunk = earlier !== undefined && (earlier.hasShrunk || log.length < earlier.log.length);
    if (commitIndex > log.length) {
      // A log that lost committed entries is also shorter than commitIndex, but commitIndex doesn't advance past its end.
      const advances = commitIndex > (earlier?.commitIndex ?? 0);
      if (advances && (hasShrunk || role === 'leader')) return true;
      if (earlier !== undefined && hasLostOnlyItsStart(earlier.log, log)) return true;
    }
    earlierLines.set(server, { log, commitIndex, hasShrunk });
  }
  return false;
}

function hasLostOnlyItsStart(earlier: ObservedLog, later: ObservedLog): boolean {
  const removedCount = earlier.length - later.length;
  if (removedCount <= 0) return false;
  const terms = later.terms.slice(0, later.length);
  const startsAt = (offset: number): boolean => terms.every((term, i) => term === earlier.terms[offset + i]);
  return startsAt(removedCount) && !startsAt(0);
}
