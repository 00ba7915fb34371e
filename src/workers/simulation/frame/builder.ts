/** Builds a frame: a message of bounded size about the state at one instant, without what the page already has. */
import type { Log } from '../../../raft/index.ts';
import {
  type BranchId,
  type BranchInfo,
  describeRecordedEvent,
  endMoment,
  type EventFilter,
  eventById,
  type EventRow,
  listEvents,
  eventsFrom,
  type History,
  type Undoable,
} from '../../../history/index.ts';
import {
  type CommandRejection,
  type EventId,
  KEY_EVENT_MARKS,
  type Micros,
  nextEventTime,
  toArray,
  type World,
} from '../../../sim/index.ts';
import { clientOperation, newestOperations } from './client-operations.ts';
import { selectMessagesInFlight } from './messages-in-flight.ts';
import { logWindow } from './log-window.ts';
import { membershipDependencies, membershipState, displayedConfiguration } from './membership-state.ts';
import { networkDependencies, networkState } from './network-state.ts';
import type { Frame, FrameViewport } from './types.ts';
import { persistentStateOf, serverState, inspectedSnapshot } from './server-state.ts';
import { readsAndSessionsState, sessionsAt } from './reads-and-sessions.ts';
import { createKeyValueSampler } from './key-value-stores.ts';
import { takeChangedNodes, sameList, type SentState } from './sent-state.ts';

interface FrameContext {
  // Increases when a different sequence of events is shown, for example after undo or a branch switch.
  readonly epoch: number;
  readonly branch: BranchId;
  readonly view: FrameViewport;
  /** Selects the events that the frame reports in `recentEvents`. */
  readonly eventFilter: EventFilter;
  readonly stoppedOnMarks: number;
  readonly rejection: CommandRejection | null;
  readonly search: Frame['search'];
  readonly conditionMet: boolean;
  readonly verdict: Frame['verdict'];
  readonly canUndo: Undoable | null;
  readonly canRedo: Undoable | null;
}

/** Builds the next frame, and updates `sent` to record that the page has its contents. */
export function buildFrame(
  history: History,
  branches: readonly BranchInfo[],
  sent: SentState,
  context: FrameContext,
): Frame {
  const { world } = history;
  const { view, eventFilter, ...passedFields } = context;
  const { messages, leftOut: omittedCount } = selectMessagesInFlight(world, view);
  const { keyframe } = sent;
  sent.keyframe = false;
  const revision = ++sent.revision;
  const isNewConflict =
    passedFields.verdict?.kind === 'notLinearizable' && passedFields.verdict.conflict.event >= sent.events;
  const hasNewViolation = (isNewConflict || world.violations.length > sent.violations) && !keyframe;
  return {
    ...passedFields,
    ...recentEventsOf(sent, history, eventFilter, keyframe),
    keyframe,
    hasNewViolation,
    now: world.now,
    events: world.events,
    manual: world.manual,
    nextAt: nextAt(history),
    eventsAtNow: world.eventsAtNow,
    end: endMoment(history),
    // A `closed` history is held: it ends here, so that a lesson doesn't reveal what comes next.
    hold: history.closed ? endMoment(history) : null,
    branches: newBranches(sent, branches),
    run: null,
    // Only a restore fills this in, with what could not be restored.
    lost: [],
    commands: newCommands(sent, world),
    servers: newServers(sent, world, view, revision),
    timers: timersOf(world),
    messages,
    messagesLeftOut: omittedCount,
    network: newNetwork(sent, world, revision),
    members: newMembers(sent, world),
    logs: newLogs(sent, world, view, revision),
    clients: newClients(sent, world),
    violations: newViolations(sent, world),
    unsafe: newUnsafe(sent, world),
  };
}

/**
 * Returns the time of the next event. For a held history it returns at most the hold's time, so as not to reveal what
 * follows.
 */
function nextAt({ world, end, closed }: History): Micros {
  if (!closed || world.events < end.events) return nextEventTime(world);
  return world.now < end.now ? end.now : Infinity;
}

const MAX_NEWS_ROWS = 4;

/** Returns the events since the last frame. A keyframe has at most the one event that led to its state. */
function recentEventsOf(
  sent: SentState,
  history: History,
  filter: EventFilter,
  keyframe: boolean,
): Pick<Frame, 'recentEvents' | 'skippedEventCount'> {
  const { events: eventCount } = history.world;
  const before = sent.events;
  sent.events = eventCount;
  if (keyframe) return filter === 'all' ? { recentEvents: lastEvent(history), skippedEventCount: 0 } : NO_RECENT_EVENTS;
  // Key events are the important ones, such as elections, commits and faults.
  const newEventCount = filter === 'all' ? eventCount - before : keyEventsBetween(history, before, eventCount);
  if (newEventCount === 0) return NO_RECENT_EVENTS;
  const { rows } = listEvents(history, { filter, after: before - 1, limit: MAX_NEWS_ROWS });
  return { recentEvents: rows, skippedEventCount: Math.max(0, newEventCount - rows.length) };
}

function lastEvent(history: History): readonly EventRow[] {
  const event = eventById(history, history.world.events - 1);
  return event === undefined ? [] : [describeRecordedEvent(history, event)];
}

/** Counts by scanning the range, because getting the running total at a past moment would require a replay. */
function keyEventsBetween(history: History, from: EventId, before: EventId): number {
  let count = 0;
  if (from >= before) return count;
  for (const { id, marks } of eventsFrom(history, from)) {
    if (id >= before) break;
    if ((marks & KEY_EVENT_MARKS) !== 0) count++;
  }
  return count;
}
const NO_RECENT_EVENTS: Pick<Frame, 'recentEvents' | 'skippedEventCount'> = { recentEvents: [], skippedEventCount: 0 };

function newBranches(sent: SentState, branches: readonly BranchInfo[]): Frame['branches'] {
  if (sent.branches === branches) return null;
  sent.branches = branches;
  return branches;
}

function newServers(
  sent: SentState,
  world: World,
  { inspected: inspectedServer }: FrameViewport,
  revision: number,
): Frame['servers'] {
  // A newly inspected server must be sent again, because earlier frames had only part of its key-value store.
  if (sent.inspected !== inspectedServer) sent.servers[inspectedServer] = [];
  sent.inspected = inspectedServer;
  const nodes = takeChangedNodes(sent, world);
  const sampleStore = createKeyValueSampler(nodes, inspectedServer);
  const members = displayedConfiguration(world);
  return nodes.map((node) => {
    const state = {
      ...serverState(node, world.options, members, revision, sampleStore(node)),
      ...readsAndSessionsState(world, node),
    };
    return node.id === inspectedServer ? { ...state, ...inspectedSnapshot(node), ...sessionsAt(world, node) } : state;
  });
}

function newCommands(sent: SentState, { run: { commands } }: World): Frame['commands'] {
  const before = sent.commands;
  if (commands === before) return null;
  const firstDifference = commands.findIndex((command, i) => command !== before[i]);
  const sharedCount = firstDifference === -1 ? commands.length : firstDifference;
  sent.commands = commands;
  return sharedCount === before.length && sharedCount === commands.length
    ? null
    : { keep: sharedCount, added: commands.slice(sharedCount) };
}

/**
 * Returns [setAt, deadline] for each server's election timer. A paused server's times move along with the current time.
 */
function timersOf({ nodes, now }: World): Float64Array {
  const timers = new Float64Array(2 * nodes.length).fill(NaN);
  nodes.forEach(({ status, statusChangedAt: pausedAt, election: { setAt, deadline, remaining } }, i) => {
    const isPaused = status === 'paused';
    const remainingTime = isPaused ? remaining : deadline - now;
    if (status === 'down' || remainingTime === Infinity) return;
    timers[2 * i] = isPaused ? now - (pausedAt - setAt) : setAt;
    timers[2 * i + 1] = now + remainingTime;
  });
  return timers;
}

function newNetwork(sent: SentState, world: World, revision: number): Frame['network'] {
  const dependencies = networkDependencies(world);
  if (sameList(sent.networkParts, dependencies)) return null;
  sent.networkParts = dependencies;
  return networkState(world, revision);
}

function newMembers(sent: SentState, world: World): Frame['members'] {
  const dependencies = membershipDependencies(world);
  if (sameList(sent.membersParts, dependencies)) return null;
  sent.membersParts = dependencies;
  return membershipState(world);
}

function newLogs(sent: SentState, world: World, view: FrameViewport, revision: number): Frame['logs'] {
  const logs: (Log | undefined)[] = [undefined, ...world.nodes.map((node) => persistentStateOf(node).log)];
  // An entry can become committed or reach a majority of disks without a change to any in-memory log.
  const commitmentState = [world.ghost?.ledger.length, world.violations.length > 0];
  const durableState = [...world.nodes.map(({ durable }) => durable.log), ...commitmentState];
  const dependencies = [...logs, ...durableState, view.logEnd, view.logColumns];
  if (sameList(sent.logParts, dependencies)) return null;
  sent.logParts = dependencies;
  return logWindow(logs, world, view, revision);
}

function newClients(sent: SentState, world: World): Frame['clients'] {
  const operations = newestOperations(world);
  if (sameList(sent.operations, operations)) return null;
  sent.operations = operations;
  return operations.map((operation) => clientOperation(world, operation));
}

/** Compares by identity: a world shares the list with its forks and replaces it when a rule is turned on or off. */
function newUnsafe(sent: SentState, { unsafe }: World): Frame['unsafe'] {
  if (sent.unsafe === unsafe) return null;
  sent.unsafe = unsafe;
  return unsafe;
}

function newViolations(sent: SentState, { violations }: World): Frame['violations'] {
  if (sent.violations === violations.length) return null;
  sent.violations = violations.length;
  const allViolations = toArray(violations);
  return allViolations.filter(
    ({ check }, i) => i < MAX_VIOLATIONS || allViolations.findIndex((other) => other.check === check) === i,
  );
}

/** A broken rule may fail the same check at every event. Past this many, only each check's first violation is sent. */
const MAX_VIOLATIONS = 8;
