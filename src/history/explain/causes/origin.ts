/** Finds the event that a query is about, such as the one that appended an entry, set a role or sent a message. */
import { type Index, NOBODY, type ServerId, type Term } from '#raft/core/types.ts';
import { activeConfigurationIndex } from '#raft/core/configuration.ts';
import { termAt } from '#raft/core/log.ts';
import { configurationStepOf } from '#raft/membership/changes.ts';
import { snapshotTransfersOf } from '#raft/replication/snapshot-chunks.ts';
import type { SimOperation } from '#sim/state/operation.ts';
import { type CommandName, setsStatus } from '#sim/commands/index.ts';
import type { History } from '../../record/history.ts';
import { eventsFrom, worldAt } from '../../record/replay.ts';
import { countWhile, partitionPoint } from '#sim/util/binary-search.ts';
import { messageInFlight } from '#sim/network/network.ts';
import { type EventId, EventMark, type MessageId, type SimEvent } from '#sim/state/types.ts';
import { ANY_SERVER } from '#sim/util/wildcards.ts';
import { nodeOf, type World } from '#sim/state/world.ts';
import { isCommand } from '../lookup/faults.ts';
import { lastCommand } from '../lookup/commands.ts';
import { isAboutRequest, operationOf } from '../lookup/operations.ts';
import { electionWinEvent, eventOf, gainedEntry, holdsEntry, lastEventWhere } from '../lookup/events.ts';
import { leaderOf, whyLeaderIsStuck } from '../lookup/leaders.ts';
import { snapshotTransferStart, compactionOf } from './snapshots.ts';
import type { ExplanationQuery, RoleSource } from '../types.ts';
import { afterEvents } from '../../record/moment.ts';
import { cachedEventRow } from '../../record/event-rows.ts';

/** Returns null if there is no such event up to the present. */
export function originOf(history: History, query: ExplanationQuery): SimEvent | null {
  switch (query.about) {
    case 'event':
      return eventOf(history, query.event);
    case 'entry': {
      const { server, index, term } = query;
      return isCompacted(history, server, index)
        ? originOfCompactedEntry(history, server, index)
        : originOfEntry(history, server, index, term);
    }
    // Why a leader can no longer send an entry to its followers.
    case 'unsentEntry':
      return isCompacted(history, query.server, query.index)
        ? originOfCompactedEntry(history, query.server, query.index)
        : null;
    case 'role':
      return originOfRole(history, query.server);
    case 'message':
      return originOfMessage(history, query.message);
    case 'client':
    case 'operation':
      return originOfOperation(history, operationOf(history.world, query));
    case 'leader':
      return originOfLeader(history);
    // What a membership change is waiting for, or how it ended.
    case 'membershipChange':
      return originOfMembershipChange(history);
    // Why a server does not count toward a majority, or why it uses its configuration.
    case 'voter':
    case 'configuration':
      return originOfConfiguration(history, query.server);
  }
}

/**
 * An entry may be as old as the run, so an exponential search over the history's segments, which are fixed-size blocks
 * of events, first finds where the log gained it.
 */
function originOfEntry(history: History, server: ServerId, index: Index, term: Term): SimEvent | null {
  const { world, segmentSize } = history;
  // A server that was added later doesn't exist in the earlier worlds.
  const hasEntry = ({ nodes }: World) => server <= nodes.length && holdsEntry(nodes[server - 1]!.server, index, term);
  let upperBound = world.events;
  if (hasEntry(world)) {
    const hadEntryAfter = (events: number) => hasEntry(worldAt(history, afterEvents(events)));
    let lowerBound = roundDownTo(upperBound - 1, segmentSize);
    for (let step = segmentSize; lowerBound > 0 && hadEntryAfter(lowerBound); step *= 2) {
      upperBound = lowerBound;
      lowerBound = Math.max(0, lowerBound - step);
    }
    while (upperBound - lowerBound > segmentSize) {
      const middle = roundDownTo((upperBound + lowerBound) / 2, segmentSize);
      if (hadEntryAfter(middle)) upperBound = middle;
      else lowerBound = middle;
    }
  }
  return lastEventWhere(history, upperBound, EventMark.append, server, (event) => gainedEntry(event, index, term));
}

const isCompacted = ({ world }: History, server: ServerId, index: Index): boolean =>
  index <= nodeOf(world, server).server.persistent.log.base.index;

/** For a compacted entry, returns the start of the snapshot transfer that replaces it, or otherwise the compaction. */
function originOfCompactedEntry(history: History, server: ServerId, index: Index): SimEvent | null {
  const { world } = history;
  const { volatile } = nodeOf(world, server).server;
  const transfers = volatile.role.name === 'leader' ? snapshotTransfersOf(volatile.role) : [];
  const activeTransfer = transfers.find(
    ({ to }) => volatile.role.name === 'leader' && volatile.role.nextIndex[to]! <= index,
  );
  const installsSnapshot = (event: SimEvent) => {
    const { body, from } = event.envelope ?? {};
    const snapshotIndexBefore = event.before?.persistent.log.base.index ?? 0;
    const snapshotIndexAfter = event.after?.persistent.log.base.index ?? 0;
    return (
      body?.type === 'InstallSnapshotRequest' &&
      from === server &&
      snapshotIndexBefore < index &&
      snapshotIndexAfter >= index
    );
  };
  const installation =
    activeTransfer === undefined
      ? lastEventWhere(history, world.events, EventMark.commit, ANY_SERVER, installsSnapshot)
      : null;
  const transferStart =
    activeTransfer === undefined
      ? installation && snapshotTransferStart(history, eventOf(history, installation.cause), installation.server)
      : snapshotTransferStart(history, eventOf(history, nodeOf(world, server).lastEventId), activeTransfer.to);
  return transferStart ?? compactionOf(history, server, index, world.events);
}

const roundDownTo = (events: number, interval: number): number => Math.floor(events / interval) * interval;

/** Returns the last event in which a leader appended a configuration entry or aborted a membership change. */
function originOfMembershipChange(history: History): SimEvent | null {
  const isChange = ({ firedRules }: SimEvent) =>
    firedRules.some((report) => configurationStepOf(report) !== undefined || report.facts['givenUp'] === 1);
  return lastEventWhere(
    history,
    history.world.events,
    EventMark.append | EventMark.ruleRejection,
    ANY_SERVER,
    isChange,
  );
}

/**
 * Returns the event that appended the server's active configuration entry; null for the initial or a compacted one.
 */
function originOfConfiguration(history: History, server: ServerId): SimEvent | null {
  const { world } = history;
  const node = nodeOf(world, server);
  const index = activeConfigurationIndex(node.server, world.options);
  const { log } = node.server.persistent;
  return index <= log.base.index ? null : originOfEntry(history, server, index, termAt(log, index));
}

/** Returns the event that gave the server its role. For a crashed or paused server, that is the crash or the pause. */
function originOfRole(history: History, server: ServerId): SimEvent | null {
  const { world } = history;
  const findLast = (marks: number, matches: (event: SimEvent) => boolean) =>
    lastEventWhere(history, world.events, marks, server, matches);
  if (nodeOf(world, server).status !== 'up')
    return (
      lastCommand(history, world.events, (command) => setsStatus(command, server, 'down', 'paused')) ??
      bootOf(history, server)
    );
  const affectsRole = (event: SimEvent) => (event.marks & ELECTION_MARKS) !== 0 || isCommand(event, 'restart');
  const roleChange = findLast(ELECTION_MARKS | EventMark.userAction, affectsRole) ?? bootOf(history, server);
  return (roleChange && firstLeaderContactAfter(history, roleChange)) ?? roleChange;
}

/** Unlike `originOfRole`, this skips the votes and leader changes that a follower has seen since it became one. */
export function roleSourceOf(history: History, server: ServerId): RoleSource | null {
  const { status, server: state } = nodeOf(history.world, server);
  if (status !== 'up') return null;
  const { role, leaderId } = state.volatile;
  const marks = EventMark.roleChange | (role.name === 'candidate' ? EventMark.termChange : 0);
  const roleChange = lastEventWhere(history, history.world.events, marks, server, () => true);
  const restart = lastCommand(
    history,
    history.world.events,
    ({ name, args }) => name === 'restart' && args.server === server,
  );
  const event = (restart && restart.id > (roleChange?.id ?? 0) ? restart : roleChange) ?? bootOf(history, server);
  return (
    event && {
      event: cachedEventRow(history, event),
      leader: role.name === 'follower' ? leaderId : NOBODY,
      term: state.persistent.currentTerm,
    }
  );
}

/** The marks of events that change a server's role, currentTerm or votedFor. */
const ELECTION_MARKS = EventMark.roleChange | EventMark.termChange | EventMark.vote;
/** The number of events that are searched for something that follows soon, such as a new leader's first heartbeat. */
const MAX_LOOKAHEAD = 5000;

/**
 * Finds the first contact with the leader after the given event. Such events have no mark, so they are scanned one by
 * one.
 */
function firstLeaderContactAfter(history: History, { id, server }: SimEvent): SimEvent | null {
  const { world } = history;
  const { leaderId, role } = nodeOf(world, server).server.volatile;
  if (leaderId === NOBODY || role.name !== 'follower') return null;
  for (const event of eventsFrom(history, id + 1)) {
    if (event.id >= Math.min(world.events, id + MAX_LOOKAHEAD)) break;
    if (event.server === server && event.before?.volatile.leaderId !== event.after?.volatile.leaderId) return event;
  }
  return null;
}

/**
 * The initial servers boot in order as the first events. An added server boots soon after the command that adds it.
 */
function bootOf(history: History, server: ServerId): SimEvent | null {
  const isBoot = (event: SimEvent | null) => event?.kind === 'boot' && event.server === server;
  const { commands, options } = history.end.run;
  if (server <= options.servers) {
    const boot = eventOf(history, server - 1);
    return isBoot(boot) ? boot : null;
  }
  for (const [position, commandEvent] of history.commandEventIds.entries()) {
    if (!SERVER_ADDING_COMMANDS.has(commands[position]!.name)) continue;
    for (const event of eventsFrom(history, commandEvent)) {
      if (isBoot(event)) return event;
      if (event.id > commandEvent + MAX_LOOKAHEAD) break;
    }
  }
  return null;
}
const SERVER_ADDING_COMMANDS: ReadonlySet<CommandName> = new Set(['addServer', 'replaceServer', 'changeMembership']);

/**
 * Returns the event that sent the message. Ids increase over time, so a binary search finds one that is no longer in
 * flight.
 */
export function originOfMessage(history: History, message: MessageId): SimEvent | null {
  const { world } = history;
  const inFlight = messageInFlight(world, message);
  if (inFlight !== null) return eventOf(history, inFlight.sendEventId);
  const earlierCheckpoints = countWhile(history.checkpoints, (checkpoint) => checkpoint.nextMessageId <= message);
  const low: EventId = history.checkpoints[earlierCheckpoints - 1]?.events ?? 0;
  const high: EventId = Math.min(history.checkpoints[earlierCheckpoints]?.events ?? Infinity, world.events);
  const isNotLater = (id: EventId) => (eventOf(history, id)?.firstSentMessageId ?? Infinity) <= message;
  const event = eventOf(history, partitionPoint(low + 1, high, isNotLater) - 1);
  // An event sends messages with consecutive ids.
  return event !== null &&
    message >= event.firstSentMessageId &&
    message < event.firstSentMessageId + event.sentMessageCount
    ? event
    : null;
}

/** Returns the event that ended the operation or, while it is pending, the latest event that handled its request. */
function originOfOperation(history: History, operation: SimOperation | undefined): SimEvent | null {
  if (operation === undefined) return null;
  const { outcome, returnEventId, lastRequestEventId, request } = operation;
  if (outcome !== 'pending') return eventOf(history, returnEventId);
  const latestRequestEvent = lastEventWhere(
    history,
    history.world.events,
    EventMark.client | EventMark.messageLost | EventMark.queuedWhilePaused,
    ANY_SERVER,
    (event) => event.id <= lastRequestEventId || isAboutRequest(event.envelope, request),
  );
  return latestRequestEvent !== null && latestRequestEvent.id > lastRequestEventId
    ? latestRequestEvent
    : eventOf(history, lastRequestEventId);
}

/** The election of a leader that can't commit doesn't explain why it can't. */
function originOfLeader(history: History): SimEvent | null {
  const { world } = history;
  const leader = leaderOf(world);
  return leader === null || whyLeaderIsStuck(world, leader) !== ''
    ? null
    : electionWinEvent(history, leader.id, leader.server.persistent.currentTerm, world.events);
}
