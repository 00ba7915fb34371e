/**
 * A recorded run. Events are grouped in segments of equal size. Only the newest segment and a few cached ones are in
 * memory; any other is recomputed by replaying from a checkpoint, so every event of a long run stays reachable.
 */
import { type LinearizationRecord, createLinearizationRecord } from '../../sim/linearization/record.ts';
import { createWorld, type WorldOptions } from '../../sim/world-factory.ts';
import { stateHash } from '../../sim/analysis/state-hash.ts';
import { type EventId, EventMark, type Run, type SimEvent } from '../../sim/state/types.ts';
import type { EventRow } from '../describe/types.ts';
import { forkWorld, type World } from '../../sim/state/world.ts';
import { type Checkpoint, thinCheckpoints } from './checkpoint.ts';
import { createSegmentCache, type SegmentCache } from './segment-cache.ts';
import { emptyTally, type RuleNumbers, type Tally, extendTally } from './tally.ts';
import { addToTimeline, createTimelineRecord, type TimelineRecord } from './timeline-record.ts';
import type { LinearizabilityConflict } from '../client-verdict.ts';

export interface History {
  /** The present: what is shown. The very object `end` where nothing known lies ahead. */
  world: World;
  /** The world as far as it is known. */
  end: World;
  /** Whoever looks on is to know no more: nothing is taken beyond the end. */
  closed: boolean;
  /** The number of events in a segment. */
  readonly segmentSize: number;
  /** Oldest first: the start, every boundary, and behind events that take long to replay. */
  checkpoints: Checkpoint[];
  /** By boundary: what is counted of the events before it. */
  readonly tallies: Tally[];
  /** Shared by every line that parts from this one. */
  readonly ruleNumbers: RuleNumbers;
  /** The events of the newest segment, which is still growing. */
  openSegment: SimEvent[];
  readonly segmentCache: SegmentCache;
  /** Recently described events. */
  readonly rowCache: Map<EventId, EventRow>;
  readonly timeline: TimelineRecord;
  /** Filled only when somebody asks whether the clients' history is linearizable. */
  readonly linearization: LinearizationRecord;
  /** The first linearizability violation. The check stops there, because no later response can undo it. */
  conflict: LinearizabilityConflict | null;
  /** The event of each command of the run that has been taken, in the same order. */
  readonly commandEvents: EventId[];
}

export type HistoryOptions = WorldOptions;

/** From so many servers on a checkpoint is larger, and there are half as many. */
const BIG_CLUSTER = 25;
/** Behind an event in which more entries were applied stands a checkpoint of its own. */
const MAX_APPLIED = 500;

export function createHistory(run: Run, options: HistoryOptions = {}): History {
  const world = createWorld(run, options);
  const history: History = {
    world,
    end: world,
    closed: false,
    segmentSize: run.options.servers < BIG_CLUSTER ? 1000 : 2000,
    checkpoints: [],
    tallies: [emptyTally()],
    ruleNumbers: new Map(),
    openSegment: [],
    segmentCache: createSegmentCache(),
    rowCache: new Map(),
    timeline: createTimelineRecord(world),
    linearization: createLinearizationRecord(),
    conflict: null,
    commandEvents: [],
  };
  addCheckpoint(history);
  return history;
}

/** Remembers the event that has just been taken at the end. */
export function recordEvent(history: History): void {
  const { end, openSegment, timeline, commandEvents } = history;
  const { draft } = end;
  openSegment.push(draft);
  if (draft.marks !== 0) addToTimeline(timeline, end, draft);
  if (draft.command !== null) commandEvents.push(draft.id);
  if (openSegment.length === history.segmentSize) passBoundary(history);
  else if ((draft.marks & EventMark.apply) !== 0 && isLongToReplay(draft)) addCheckpoint(history);
}

/** A server that has restarted applies its whole log again. No replay to a later moment has to go through that. */
function isLongToReplay({ before, after }: SimEvent): boolean {
  return after!.volatile.lastApplied - before!.volatile.lastApplied > MAX_APPLIED;
}

/** The events are let go, though somebody may be about to look at them again: those that die young cost least. */
function passBoundary(history: History): void {
  const { end, tallies, openSegment, ruleNumbers } = history;
  tallies.push(extendTally(tallies[tallies.length - 1]!, openSegment, end.nodes.length, ruleNumbers));
  history.openSegment = [];
  addCheckpoint(history);
}

function addCheckpoint(history: History): void {
  const { end } = history;
  const world = forkWorld(end);
  // Whoever replays says of which run; the list of commands as it was then would be kept alive for nothing.
  world.run = { ...end.run, commands: [] };
  history.checkpoints.push({ world, hash: stateHash(end) });
  history.checkpoints = thinCheckpoints(history.checkpoints, history.segmentSize);
}
