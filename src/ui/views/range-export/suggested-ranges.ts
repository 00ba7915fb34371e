/** Chooses the time range that an export dialog suggests. */
import type { Micros } from '../../../sim/state/types.ts';
import type { TimeRange } from '../../../workers/simulation/protocol.ts';

/** This is enough for an election and a few writes. */
const MAX_DURATION_MS = 1000;

/**
 * Returns ranges from one second down to one millisecond, each half as long as the previous one. They end at the current
 * time, except at the start of a run, where they begin there. `end` is the end of the recorded run.
 */
export function suggestedRanges(clock: Micros, end: Micros): readonly TimeRange[] {
  const ranges: TimeRange[] = [];
  const longest = Math.max(1, Math.min(MAX_DURATION_MS, Math.ceil((clock > 0 ? clock : end) / 1000)));
  for (let milliseconds = longest; milliseconds >= 1; milliseconds = Math.floor(milliseconds / 2)) {
    const duration = milliseconds * 1000;
    ranges.push(
      clock > 0 ? { from: Math.max(0, clock - duration), to: clock } : { from: 0, to: Math.min(end, duration) },
    );
  }
  return ranges;
}
