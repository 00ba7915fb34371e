/**
 * Creates an independent recorded run (a history) that shares its past with another. A world is the state of the whole
 * simulation at one moment. A segment is a fixed-size block of consecutive events.
 */
import { forkLinearizationRecord } from '../../sim/linearization/record.ts';
import type { History } from './history.ts';
import type { Moment } from './moment.ts';
import { currentMoment } from './navigation.ts';
import { segmentEvents, segmentOf, worldAt } from './replay.ts';
import { countWhile } from '../../sim/util/binary-search.ts';
import { createSegmentCache, cacheSegment } from './segment-cache.ts';
import { addToTally, continueTally } from './tally.ts';
import { forkTimeline } from './timeline-record.ts';

/** Returns a copy of `history` up to `moment`, without any later events or commands. */
export function forkHistory(history: History, moment: Moment = currentMoment(history)): History {
  const world = worldAt(history, moment);
  const { events, run, nextCommandIndex } = world;
  world.run = { ...run, commands: run.commands.slice(0, nextCommandIndex) };
  const segment = segmentOf(history, events);
  // The events of the newest segment, which is still growing.
  const openSegment =
    events % history.segmentSize === 0 ? [] : segmentEvents(history, segment).slice(0, events % history.segmentSize);
  const openTally = continueTally(history.tallies[segment]!);
  for (const event of openSegment) addToTally(openTally, event, history.ruleNumbers);
  const segmentCache = createSegmentCache();
  for (const [cachedNumber, list] of history.segmentCache)
    if (cachedNumber < segment) cacheSegment(segmentCache, cachedNumber, list);
  return {
    world,
    end: world,
    // A fork can always simulate new events, even if its source cannot.
    isFrozen: false,
    segmentSize: history.segmentSize,
    checkpoints: history.checkpoints.slice(
      0,
      countWhile(history.checkpoints, (checkpoint) => checkpoint.events <= events),
    ),
    // The cumulative event counts at each segment boundary. `ruleNumbers` gives each rule's position in those counts.
    tallies: history.tallies.slice(0, segment + 1),
    ruleNumbers: history.ruleNumbers,
    openSegment,
    openTally,
    segmentCache,
    rowCache: new Map(),
    timeline: forkTimeline(history.timeline, world),
    linearization: forkLinearizationRecord(history.linearization, events),
    // The linearizability violation is kept only if it happened before the fork.
    linearizabilityConflict:
      history.linearizabilityConflict !== null && history.linearizabilityConflict.event < events
        ? history.linearizabilityConflict
        : null,
    commandEvents: history.commandEvents.slice(0, nextCommandIndex),
  };
}

/** Frees the caches of a history that is not being shown. They are refilled on demand. */
export function dropCaches(history: History): void {
  history.segmentCache.clear();
  history.rowCache.clear();
}
