/** Gives access to any recorded event or past world, replaying from a checkpoint when necessary. */
import { nextEventTime, passTimeTo, processNextEventDueBy } from '#sim/event-loop.ts';
import type { EventId, Micros, SimEvent } from '#sim/state/types.ts';
import { forkWorld, type World } from '#sim/state/world.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { History } from './history.ts';
import type { Moment } from './moment.ts';
import { countWhile } from '#sim/util/binary-search.ts';
import { cacheSegment, cachedSegment } from './segment-cache.ts';

/** Returns the events of a segment, oldest first. The last segment is still growing. */
export function segmentEvents(history: History, segment: number): readonly SimEvent[] {
  const { segmentCache, tallies, openSegment } = history;
  // There is one tally of event counts for the start of each segment, so this tests for the newest segment.
  if (segment === tallies.length - 1) return openSegment;
  const cachedEvents = cachedSegment(segmentCache, segment);
  if (cachedEvents !== undefined) return cachedEvents;
  const replayedEvents = replayEvents(history, segment * history.segmentSize, (segment + 1) * history.segmentSize);
  cacheSegment(segmentCache, segment, replayedEvents);
  return replayedEvents;
}

export const segmentOf = ({ segmentSize }: History, id: EventId): number => Math.floor(id / segmentSize);

/** Returns a recorded event, or undefined if there is none with this id. */
export function eventById(history: History, id: EventId): SimEvent | undefined {
  if (!(id >= 0 && id < history.end.events)) return undefined;
  return segmentEvents(history, segmentOf(history, id))[id % history.segmentSize];
}

/** Yields every recorded event from `id` on, oldest first. */
export function* eventsFrom(history: History, id: EventId): Generator<SimEvent> {
  for (let nextId = Math.max(0, id); nextId < history.end.events;) {
    const events = segmentEvents(history, segmentOf(history, nextId));
    for (let i = nextId % history.segmentSize; i < events.length; i++, nextId++) yield events[i]!;
  }
}

export function eventsBetween(history: History, start: Moment, end: Moment): readonly SimEvent[] {
  const events: SimEvent[] = [];
  for (const event of eventsFrom(history, start.events)) {
    if (event.id >= end.events) break;
    events.push(event);
  }
  return events;
}

/** Yields every recorded event from `id` back to the start, newest first. */
export function* eventsBackFrom(history: History, id: EventId): Generator<SimEvent> {
  for (let nextId = Math.min(id, history.end.events - 1); nextId >= 0;) {
    const events = segmentEvents(history, segmentOf(history, nextId));
    for (let i = nextId % history.segmentSize; i >= 0; i--, nextId--) yield events[i]!;
  }
}

/** Returns the world at a recorded moment. The caller owns the copy, and the history is not changed. */
export function worldAt(history: History, moment: Moment): World {
  const { end } = history;
  if (isAtOrPastEnd(history, moment)) return forkWorld(end);
  return replayTo(history, forkWorld(nearestWorld(history, moment)), moment);
}

/** Returns a copy of the world after all events up to and including time `at`, with its clock at `at`. */
export function worldAtTime(history: History, at: Micros): World {
  const { end, checkpoints, world: present } = history;
  if (at >= end.now) return forkWorld(end);
  const time = Math.max(0, at);
  const checkpoint =
    checkpoints[
      Math.max(
        1,
        countWhile(checkpoints, ({ now }) => now <= time),
      ) - 1
    ]!;
  // Replay from the present if it is closer than the checkpoint.
  const canUsePresent = present !== end && present.now <= time && present.events > checkpoint.events;
  const world = attachRun(history, forkWorld(canUsePresent ? present : checkpoint));
  while (world.events < end.events && processNextEventDueBy(world, time));
  passTimeTo(world, time);
  return world;
}

/**
 * Advances an earlier world of this history to the moment. The time is clamped so that it does not pass the next event.
 */
export function replayTo(history: History, world: World, { events, now }: Moment): World {
  attachRun(history, world);
  while (world.events < events && processNextEventDueBy(world, Infinity));
  const latestTime = world.events < history.end.events ? nextEventTime(world) : history.end.now;
  passTimeTo(world, Math.min(now, latestTime));
  return world;
}

export function isAtOrPastEnd({ end }: History, { events, now }: Moment): boolean {
  return events > end.events || (events === end.events && now >= end.now);
}

/** Returns the latest available world that is not after the moment: the present or a checkpoint. Do not modify it. */
export function nearestWorld({ world, end, checkpoints }: History, { events, now }: Moment): World {
  const checkpoint = checkpointBefore(checkpoints, events);
  const canUsePresent = world !== end && world.events <= events && world.now <= now;
  return canUsePresent && world.events >= checkpoint.events ? world : checkpoint;
}

function checkpointBefore(checkpoints: readonly Checkpoint[], id: EventId): Checkpoint {
  return checkpoints[
    Math.max(
      1,
      countWhile(checkpoints, ({ events }) => events <= id),
    ) - 1
  ]!;
}

/** Checkpoints store no commands, so a replay uses those of the history's current run. */
function attachRun({ end }: History, world: World): World {
  world.run = end.run;
  return world;
}

function replayEvents(history: History, from: EventId, before: EventId): SimEvent[] {
  const world = attachRun(history, forkWorld(checkpointBefore(history.checkpoints, from)));
  const events: SimEvent[] = [];
  while (world.events < before && processNextEventDueBy(world, Infinity))
    if (world.currentEvent.id >= from) events.push(world.currentEvent);
  return events;
}
