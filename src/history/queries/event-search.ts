/** Looks for events by their marks, as far as the history is known; segments without any are passed by. */
import type { ServerId } from '../../raft/core/types.ts';
import type { EventId, SimEvent } from '../../sim/state/types.ts';
import { concernsServer } from '../record/event-filter.ts';
import type { History } from '../record/history.ts';
import { segmentEvents, segmentOf } from '../record/replay.ts';
import { talliedMarks } from '../record/tally.ts';

/** The first event from `from` on with one of `marks` at `server` (0: anywhere); null when none is known. */
export function findNextEvent(history: History, from: EventId, marks: number, server: ServerId = 0): SimEvent | null {
  const { segmentSize, tallies, end } = history;
  for (let id = Math.max(0, from); id < end.events;) {
    const number = segmentOf(history, id);
    if (mayHold(history, number, marks, server)) {
      const events = segmentEvents(history, number);
      for (let i = id % segmentSize; i < events.length; i++) if (isWanted(events[i]!, marks, server)) return events[i]!;
    }
    if (number === tallies.length - 1) break;
    id = (number + 1) * segmentSize;
  }
  return null;
}

/** The last such event before `before`. */
export function findLastEvent(history: History, before: EventId, marks: number, server: ServerId = 0): SimEvent | null {
  const { segmentSize, end } = history;
  for (let id = Math.min(before, end.events) - 1; id >= 0;) {
    const number = segmentOf(history, id);
    if (mayHold(history, number, marks, server)) {
      const events = segmentEvents(history, number);
      for (let i = id % segmentSize; i >= 0; i--) if (isWanted(events[i]!, marks, server)) return events[i]!;
    }
    id = number * segmentSize - 1;
  }
  return null;
}

function mayHold({ tallies }: History, number: number, marks: number, server: ServerId): boolean {
  const tally = tallies[number + 1];
  return tally === undefined || (talliedMarks(tally, server) & marks) !== 0;
}

const isWanted = (event: SimEvent, marks: number, server: ServerId): boolean =>
  (event.marks & marks) !== 0 && concernsServer(event, server);
