/** The event that answers a question: it appended the entry, gave the role, sent the message, elected the leader. */
import { type Index, NOBODY, type ServerId, type Term } from '../../../raft/core/types.ts';
import { activeConfigurationIndex } from '../../../raft/core/configuration.ts';
import { termAt } from '../../../raft/core/log.ts';
import { configurationStepOf } from '../../../raft/membership/changes.ts';
import type { SimOperation } from '../../../sim/state/operation.ts';
import type { CommandName } from '../../../sim/commands/index.ts';
import type { History } from '../../record/history.ts';
import { eventsFrom, worldAt } from '../../record/replay.ts';
import { countWhile } from '../../../sim/util/binary-search.ts';
import { messageInFlight } from '../../../sim/network/network.ts';
import { type EventId, EventMark, type MessageId, type SimEvent } from '../../../sim/state/types.ts';
import { nodeOf, type World } from '../../../sim/state/world.ts';
import { isCommand, stopsServer } from '../lookup/faults.ts';
import { isAboutRequest, operationOf } from '../lookup/operations.ts';
import { electionOf, eventOf, gainedEntry, holdsEntry, lastEventWhere } from '../lookup/events.ts';
import { leaderOf } from '../lookup/leaders.ts';
import { snapshotTransferStart, compactionOf } from './snapshots.ts';
import type { ExplanationQuery } from '../types.ts';

/** Null when no event up to the present answers it. */
export function originOf(history: History, question: ExplanationQuery): SimEvent | null {
  switch (question.about) {
    case 'event':
      return eventOf(history, question.event);
    case 'entry': {
      const { server, index, term } = question;
      return isCompacted(history, server, index)
        ? ofCompacted(history, server, index)
        : ofEntry(history, server, index, term);
    }
    case 'unsent':
      return isCompacted(history, question.server, question.index)
        ? ofCompacted(history, question.server, question.index)
        : null;
    case 'role':
      return ofRole(history, question.server);
    case 'message':
      return ofMessage(history, question.message);
    case 'client':
    case 'operation':
      return ofOperation(history, operationOf(history.world, question));
    case 'leader':
      return ofLeader(history);
    case 'change':
      return ofChange(history);
    case 'voter':
    case 'members':
      return ofMembers(history, question.server);
  }
}

/** An entry may be as old as the run: first the segment in which the log got it is looked for, then the event. */
function ofEntry(history: History, server: ServerId, index: Index, term: Term): SimEvent | null {
  const { world, segmentSize } = history;
  const has = ({ nodes }: World) => holdsEntry(nodes[server - 1]!.server, index, term);
  let after = world.events;
  if (has(world)) {
    const hadAt = (events: number) => has(worldAt(history, { events, now: 0 }));
    let before = boundary(after - 1, segmentSize);
    for (let step = segmentSize; before > 0 && hadAt(before); step *= 2) {
      after = before;
      before = Math.max(0, before - step);
    }
    while (after - before > segmentSize) {
      const middle = boundary((after + before) / 2, segmentSize);
      if (hadAt(middle)) after = middle;
      else before = middle;
    }
  }
  return lastEventWhere(history, after, EventMark.append, server, (event) => gainedEntry(event, index, term));
}

const isCompacted = ({ world }: History, server: ServerId, index: Index): boolean =>
  index <= nodeOf(world, server).server.persistent.log.base.index;

/** SN-3: why the entry cannot be sent: where the snapshot went instead, or else what has put the entry within it. */
function ofCompacted(history: History, server: ServerId, index: Index): SimEvent | null {
  const { world } = history;
  const { volatile } = nodeOf(world, server).server;
  const sending = volatile.role.name === 'leader' ? volatile.role.extras.sending : [];
  const now = sending.find(({ to }) => volatile.role.name === 'leader' && volatile.role.nextIndex[to]! <= index);
  const installed = (event: SimEvent) => {
    const { body, from } = event.envelope ?? {};
    const [was, is] = [event.before?.persistent.log.base.index ?? 0, event.after?.persistent.log.base.index ?? 0];
    return body?.type === 'InstallSnapshotRequest' && from === server && was < index && is >= index;
  };
  const last = now === undefined ? lastEventWhere(history, world.events, EventMark.commit, 0, installed) : null;
  const begun =
    now === undefined
      ? last && snapshotTransferStart(history, eventOf(history, last.cause), last.server)
      : snapshotTransferStart(history, eventOf(history, nodeOf(world, server).previous), now.to);
  return begun ?? compactionOf(history, server, index, world.events);
}

const boundary = (events: number, interval: number): number => Math.floor(events / interval) * interval;

/** The last event in which a leader changed the members, or gave up doing so. */
function ofChange(history: History): SimEvent | null {
  const isChange = ({ fired }: SimEvent) =>
    fired.some((report) => configurationStepOf(report) !== undefined || report.facts['givenUp'] === 1);
  return lastEventWhere(history, history.world.events, EventMark.append | EventMark.refusal, 0, isChange);
}

/** Where the server's log got the entry by which it goes; null where it began so. */
function ofMembers(history: History, server: ServerId): SimEvent | null {
  const { world } = history;
  const node = nodeOf(world, server);
  const index = activeConfigurationIndex(node.server, world.options);
  const { log } = node.server.persistent;
  return index <= log.base.index ? null : ofEntry(history, server, index, termAt(log, index));
}

/** What made it what it is: a server that is down was crashed, one that is paused was paused. */
function ofRole(history: History, server: ServerId): SimEvent | null {
  const { world } = history;
  const lastThat = (marks: number, changes: (event: SimEvent) => boolean) =>
    lastEventWhere(history, world.events, marks, server, changes);
  if (nodeOf(world, server).status !== 'up')
    return lastThat(EventMark.act, (event) => stopsServer(event, server)) ?? bootOf(history, server);
  const isTold = (event: SimEvent) => (event.marks & ELECTIONS) !== 0 || isCommand(event, 'restart');
  const last = lastThat(ELECTIONS | EventMark.act, isTold) ?? bootOf(history, server);
  return (last && leaderHeardSince(history, last)) ?? last;
}

/** Marks of what changes role, currentTerm and votedFor. */
const ELECTIONS = EventMark.role | EventMark.term | EventMark.vote;
/** A leader is heard soon after its election, or not at all. */
const SOON = 5000;

/** Its leader made itself known after the vote: the event has no mark of its own, so it is looked for one by one. */
function leaderHeardSince(history: History, { id, server }: SimEvent): SimEvent | null {
  const { world } = history;
  const { leaderId, role } = nodeOf(world, server).server.volatile;
  if (leaderId === NOBODY || role.name !== 'follower') return null;
  for (const event of eventsFrom(history, id + 1)) {
    if (event.id >= Math.min(world.events, id + SOON)) break;
    if (event.server === server && event.before?.volatile.leaderId !== event.after?.volatile.leaderId) return event;
  }
  return null;
}

/** Servers boot one after the other at the beginning; one that is added later, soon after the act that adds it. */
function bootOf(history: History, server: ServerId): SimEvent | null {
  const isBoot = (event: SimEvent | null) => event?.kind === 'boot' && event.server === server;
  const { commands, options } = history.end.run;
  if (server <= options.servers) {
    const boot = eventOf(history, server - 1);
    return isBoot(boot) ? boot : null;
  }
  for (const [place, act] of history.commandEvents.entries()) {
    if (!ADDS_SERVERS.has(commands[place]!.name)) continue;
    for (const event of eventsFrom(history, act)) {
      if (isBoot(event)) return event;
      if (event.id > act + SOON) break;
    }
  }
  return null;
}
const ADDS_SERVERS: ReadonlySet<CommandName> = new Set(['addServer', 'replaceServer', 'changeMembers']);

/** Messages are numbered as they are sent, so halving finds the event of one that has ended. */
function ofMessage(history: History, message: MessageId): SimEvent | null {
  const { world } = history;
  const flying = messageInFlight(world, message);
  if (flying !== null) return eventOf(history, flying.sentBy);
  const sooner = countWhile(history.checkpoints, (checkpoint) => checkpoint.world.nextMessage <= message);
  let low: EventId = history.checkpoints[sooner - 1]?.world.events ?? 0;
  let high: EventId = Math.min(history.checkpoints[sooner]?.world.events ?? Infinity, world.events) - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    const event = eventOf(history, middle);
    if (event !== null && event.firstSent <= message) low = middle;
    else high = middle - 1;
  }
  const event = eventOf(history, low);
  return event !== null && message >= event.firstSent && message < event.firstSent + event.sent ? event : null;
}

/** Its end, or how far its last request has got. */
function ofOperation(history: History, operation: SimOperation | undefined): SimEvent | null {
  if (operation === undefined) return null;
  const { outcome, returnedBy, askedBy, request } = operation;
  if (outcome !== 'pending') return eventOf(history, returnedBy);
  const last = lastEventWhere(
    history,
    history.world.events,
    EventMark.client | EventMark.lost | EventMark.waits,
    0,
    (event) => event.id <= askedBy || isAboutRequest(event.envelope, request),
  );
  return last !== null && last.id > askedBy ? last : eventOf(history, askedBy);
}

function ofLeader(history: History): SimEvent | null {
  const { world } = history;
  const leader = leaderOf(world);
  return leader === null ? null : electionOf(history, leader.id, leader.server.persistent.currentTerm, world.events);
}
