/**
 * The part of the logs that the page shows: the same entry at several servers is one cell, also where one of them has it
 * within its snapshot.
 */
import { type Entry, lastIndex, type Log } from '../../../raft/index.ts';
import { sameEntry } from '../../../raft/core/log.ts';
import { entryHeldAt, type World } from '../../../sim/index.ts';
import { logCell, type LogCell } from '../../../sim/analysis/log-cell.ts';
import type { LogWindow, FrameViewport } from './types.ts';

/** `logs` by server id, slot 0 unused. */
export function logWindow(
  logs: readonly (Log | undefined)[],
  world: World,
  port: FrameViewport,
  revision: number,
): LogWindow {
  const longest = Math.max(0, ...logs.map((log) => (log ? lastIndex(log) : 0)));
  const last = port.logEnd === 0 ? longest : Math.min(port.logEnd, longest);
  const first = Math.max(1, last - port.logColumns + 1);
  const entries: LogCell[] = [];
  const places = new Map<Entry, number>();
  /** Servers may hold one entry as several objects: those they start with, or were sent again. */
  const placeOf = (entry: Entry, log: Log): number => {
    for (const [other, place] of places) if (sameEntry(other, entry)) return place;
    return entries.push(logCell(entry, log, world)) - 1;
  };
  const rows = logs.map((log) => {
    const row = new Int16Array(last - first + 1).fill(-1);
    for (let index = first; log && index <= Math.min(last, lastIndex(log)); index++) {
      const entry = entryHeldAt(world, log, index);
      if (entry === undefined) continue;
      let place = places.get(entry);
      if (place === undefined) {
        place = placeOf(entry, log);
        places.set(entry, place);
      }
      row[index - first] = place;
    }
    return row;
  });
  return { revision, first, last, longest, entries, rows };
}
