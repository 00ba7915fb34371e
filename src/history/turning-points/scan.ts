/** Reads a history's events once, in order, and keeps their occurrences. A growing run is read only where it is new. */
import { EventMark, type SimEvent } from '#sim/state/types.ts';
import type { World } from '#sim/state/world.ts';
import { countWhile } from '#sim/util/binary-search.ts';
import { countClientsToCheck } from '../linearizability-check/client-count.ts';
import { updateLinearization } from '../linearizability-check/verdict.ts';
import { findNextEvent } from '../queries/event-search.ts';
import type { History } from '../record/history.ts';
import { eventById, nearestWorld, replayTo, segmentOf, worldAt } from '../record/replay.ts';
import { createMemory, type Memory, occurrencesIn } from './occurrences.ts';
import type { Occurrence } from './types.ts';

interface Scan {
  readonly occurrences: Occurrence[];
  readonly memory: Memory;
  nextEvent: number;
  /** The world after the last event that needed one. */
  world: World | null;
}

/** A truncated history keeps its identity, but gets new lists. */
const scans = new WeakMap<History['commandEventIds'], Scan>();

/** Returns the occurrences among the first `eventCount` events, oldest first. */
export function occurrencesBefore(history: History, eventCount: number): readonly Occurrence[] {
  scanUntil(history, eventCount, () => false);
  const { occurrences } = scans.get(history.commandEventIds)!;
  return occurrences.slice(
    0,
    countWhile(occurrences, ({ moment }) => moment.events <= eventCount),
  );
}

/** Returns false if the time ran out first. The next call continues from there. */
export function scanUntil(history: History, eventCount: number, isOutOfTime: () => boolean): boolean {
  const scan = scans.get(history.commandEventIds) ?? {
    occurrences: [],
    memory: createMemory(),
    nextEvent: 0,
    world: null,
  };
  scans.set(history.commandEventIds, scan);
  if (countClientsToCheck(history) > 0) updateLinearization(history);
  const firstSegment = segmentOf(history, scan.nextEvent);
  while (scan.nextEvent < Math.min(eventCount, history.end.events)) {
    if (segmentOf(history, scan.nextEvent) > firstSegment && isOutOfTime()) return false;
    // The count of a vote can end in an event without marks. Otherwise, quiet segments need no replay.
    const event =
      scan.memory.campaigners.size > 0
        ? eventById(history, scan.nextEvent)
        : findNextEvent(history, scan.nextEvent, ~EventMark.messageLost);
    scan.nextEvent = event ? event.id + 1 : history.end.events;
    if (event)
      scan.occurrences.push(
        ...occurrencesIn({ history, event, memory: scan.memory, world: () => worldAfter(event, scan, history) }),
      );
  }
  return true;
}

function worldAfter({ id, at }: SimEvent, scan: Scan, history: History): World {
  const moment = { events: id + 1, now: at };
  const isNearest = scan.world !== null && scan.world.events >= nearestWorld(history, moment).events;
  scan.world = isNearest ? replayTo(history, scan.world!, moment) : worldAt(history, moment);
  return scan.world;
}
