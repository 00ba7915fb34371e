/**
 * Where a lesson leads the run, what matters is looked at: after each such event nothing more happens for about a second,
 * whatever the clock, the speed and the motion. What comes again and again on one way is looked at once for each other
 * server, such as their votes; after that everybody knows what comes.
 */
import { KEY_EVENT_MARKS, EventMark } from '../../../sim/state/types.ts';

/** Marks of what matters. Under the manual clock all is an act; the copies of an entry are what many lessons are about. */
export const DWELL_MARKS = (KEY_EVENT_MARKS & ~EventMark.act) | EventMark.fault | EventMark.append;
/** Wall milliseconds. */
export const DWELL_MS = 1000;
/** Whoever has pressed a button has to look up from it before anything happens. */
const INITIAL_DWELL_MS = 500;
/** What comes again is looked at so often at least, however small the cluster is. */
const FEWEST = 2;

export interface Dwell {
  /** The run is led on from here. */
  begin(wall: number): void;
  /** An event with these marks has come, or 0; `decides`: it is what was waited for, however dull it looks. */
  recordEvent(marks: number, decides: boolean, cluster: number): void;
  /** Wall milliseconds for which nothing more happens. */
  getRemaining(wall: number): number;
}

/** `length`: of one look; `now` as the wall says. */
export function createDwell(now: () => number, length: () => number): Dwell {
  let until = -Infinity;
  let seen = new Map<number, number>();
  return {
    begin(wall) {
      until = wall + INITIAL_DWELL_MS;
      seen = new Map();
    },
    recordEvent(marks, decides, cluster) {
      const kind = marks & DWELL_MARKS;
      const times = (seen.get(kind) ?? 0) + 1;
      seen.set(kind, times);
      if (decides || (kind !== 0 && times <= Math.max(FEWEST, cluster - 1))) until = now() + length();
    },
    getRemaining: (wall) => Math.max(0, until - wall),
  };
}
