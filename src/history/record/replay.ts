/** Events that have been taken and the worlds between them, whatever their age. */
import { nextEventTime, passTimeTo, takeEventDueBy } from '../../sim/event-loop.ts';
import type { EventId, Micros, SimEvent } from '../../sim/state/types.ts';
import { forkWorld, type World } from '../../sim/state/world.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { History } from './history.ts';
import type { Moment } from './moment.ts';
import { countWhile } from '../../sim/util/binary-search.ts';
import { cacheSegment, cachedSegment } from './segment-cache.ts';

export { describeRecordedEvent } from './event-rows.ts';

/** The events of segment `number`, oldest first; the last segment is still growing. */
export function segmentEvents(history: History, number: number): readonly SimEvent[] {
  const { segmentCache, tallies, openSegment } = history;
  if (number === tallies.length - 1) return openSegment;
  const kept = cachedSegment(segmentCache, number);
  if (kept !== undefined) return kept;
  const made = replayEvents(history, number * history.segmentSize, (number + 1) * history.segmentSize);
  cacheSegment(segmentCache, number, made);
  return made;
}

export const segmentOf = ({ segmentSize }: History, id: EventId): number => Math.floor(id / segmentSize);

/** An event as it was; undefined when it is not known. */
export function eventById(history: History, id: EventId): SimEvent | undefined {
  if (!(id >= 0 && id < history.end.events)) return undefined;
  return segmentEvents(history, segmentOf(history, id))[id % history.segmentSize];
}

/** Every known event from `id` on, oldest first. */
export function* eventsFrom(history: History, id: EventId): Generator<SimEvent> {
  for (let next = Math.max(0, id); next < history.end.events;) {
    const events = segmentEvents(history, segmentOf(history, next));
    for (let i = next % history.segmentSize; i < events.length; i++, next++) yield events[i]!;
  }
}

/** Every known event from `id` back to the first, newest first. */
export function* eventsBackFrom(history: History, id: EventId): Generator<SimEvent> {
  for (let next = Math.min(id, history.end.events - 1); next >= 0;) {
    const events = segmentEvents(history, segmentOf(history, next));
    for (let i = next % history.segmentSize; i >= 0; i--, next--) yield events[i]!;
  }
}

/** The world as it was, or will be as far as that is known: the caller's own, the history is left as it is. */
export function worldAt(history: History, moment: Moment): World {
  const { end } = history;
  if (isAtOrPastEnd(history, moment)) return forkWorld(end);
  return replayTo(history, forkWorld(nearestWorld(history, moment)), moment);
}

/** The world after all events up to and including `at`, with its clock at `at`; likewise the caller's own. */
export function worldAtTime(history: History, at: Micros): World {
  const { end, checkpoints, world: present } = history;
  if (at >= end.now) return forkWorld(end);
  const time = Math.max(0, at);
  const checkpoint =
    checkpoints[
      Math.max(
        1,
        countWhile(checkpoints, ({ world }) => world.now <= time),
      ) - 1
    ]!.world;
  // Where the present is nearer, the replay from there is shorter.
  const ready = present !== end && present.now <= time && present.events > checkpoint.events;
  const world = attachRun(history, forkWorld(ready ? present : checkpoint));
  while (world.events < end.events && takeEventDueBy(world, time));
  passTimeTo(world, time);
  return world;
}

/** Brings a world of this line that is not after `moment` there. Times between two events only. */
export function replayTo(history: History, world: World, { events, now }: Moment): World {
  attachRun(history, world);
  while (world.events < events && takeEventDueBy(world, Infinity));
  const latest = world.events < history.end.events ? nextEventTime(world) : history.end.now;
  passTimeTo(world, Math.min(now, latest));
  return world;
}

export function isAtOrPastEnd({ end }: History, { events, now }: Moment): boolean {
  return events > end.events || (events === end.events && now >= end.now);
}

/** The latest world there is that is not after `moment`: the present, or a checkpoint. Not to be changed. */
export function nearestWorld({ world, end, checkpoints }: History, { events, now }: Moment): World {
  const checkpoint = checkpointBefore(checkpoints, events).world;
  const ready = world !== end && world.events <= events && world.now <= now;
  return ready && world.events >= checkpoint.events ? world : checkpoint;
}

function checkpointBefore(checkpoints: readonly Checkpoint[], id: EventId): Checkpoint {
  return checkpoints[
    Math.max(
      1,
      countWhile(checkpoints, ({ world }) => world.events <= id),
    ) - 1
  ]!;
}

/** A checkpoint knows no commands; up to the end of what is known, those of the history's run are the right ones. */
function attachRun({ end }: History, world: World): World {
  world.run = end.run;
  return world;
}

function replayEvents(history: History, from: EventId, before: EventId): SimEvent[] {
  const world = attachRun(history, forkWorld(checkpointBefore(history.checkpoints, from).world));
  const events: SimEvent[] = [];
  while (world.events < before && takeEventDueBy(world, Infinity)) if (world.draft.id >= from) events.push(world.draft);
  return events;
}
