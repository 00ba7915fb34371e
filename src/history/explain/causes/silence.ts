/**
 * Why nothing came. A follower that times out was set off by what did *not* arrive, so no event is its cause: the
 * reason is looked for in the time since the server last heard of whoever it was waiting for.
 */
import { membersOf } from '../../../raft/core/configuration.ts';
import { NOBODY, type ServerId } from '../../../raft/core/types.ts';
import { configurationStepOf } from '../../../raft/membership/changes.ts';
import { isQuorumLoss } from '../../../raft/roles/check-quorum.ts';
import type { History } from '../../record/history.ts';
import { ACCURATE_CLOCK } from '../../../sim/state/node.ts';
import { type EventId, EventMark, type Micros, NO_EVENT, type SimEvent } from '../../../sim/state/types.ts';
import { cutsLink, isCommand, lastCommand, lastCut, reconnects, separates, stopsServer } from '../lookup/faults.ts';
import { eventOf, lastEventWhere } from '../lookup/events.ts';
import { driftOf, findLinkDegradationEvent } from '../lookup/degradations.ts';

/** The event that kept the server from hearing what would have restarted its timer; null when there is none. */
export function findTimeoutCause(history: History, timeout: SimEvent): SimEvent | null {
  const { before, server, id } = timeout;
  const awaited = before === null ? NOBODY : awaitedBy(before);
  if (awaited === NOBODY || awaited === server) return null;
  const since = lastSignOf(history, timeout, awaited);
  const removal = removalOf(history, timeout, since);
  if (removal !== null) return removal;
  const found = { stopped: NONE, single: NONE, deposed: NONE };
  lastEventWhere(history, id, EventMark.act | EventMark.lost | EventMark.role, 0, (event) => {
    if (event.id <= since) return true;
    if (stopsServer(event, awaited) || cutsLink(event, awaited, server)) found.stopped = event;
    else if (isStopped(event, awaited, server)) found.single = event;
    else if (event.server === awaited && wasDeposed(event)) found.deposed = event;
    return false;
  });
  const { stopped, single, deposed } = found;
  // A cut from before that only let the last word through is found by what it has stopped since.
  if (stopped === null && single?.lost === 'cut') return lastCut(history, single.id, awaited, server) ?? single;
  return (
    stopped ??
    single ??
    deposed ??
    findLinkDegradationEvent(history, id, 'slowLink', awaited, server) ??
    slowClock(history, id, awaited) ??
    slowed(history, timeout)
  );
}

/** MC-12: a leader has taken the server from the members, and sends it nothing more, not even this. */
function removalOf(history: History, { id, server }: SimEvent, since: EventId): SimEvent | null {
  const last = lastEventWhere(history, id, EventMark.append, 0, ({ id: other, before, after, fired, options }) => {
    if (other <= since) return true;
    if (!fired.map(configurationStepOf).some((step) => step === 'single' || step === 'new')) return false;
    return membersOf(before!, options).includes(server) && !membersOf(after!, options).includes(server);
  });
  return last !== null && last.id > since ? last : null;
}

/**
 * CQ-1: what has kept a majority's answers from a leader that steps down, newest first: acts, or else a loss since its last
 * check.
 */
export function findMissingResponseCauses(history: History, event: SimEvent): readonly SimEvent[] {
  const { before, server, id, since, fired } = event;
  const role = before?.volatile.role;
  if (role?.name !== 'leader' || !fired.some(isQuorumLoss)) return [];
  const { heard } = role.extras;
  const silent = [...role.nextIndex.keys()].filter(
    (other) => other !== 0 && other !== server && !heard.includes(other),
  );
  const acts = silent.flatMap((other) => {
    const apart = lastCommand(history, id, (command) => separates(command, other, server));
    const again = lastCommand(history, id, (command) => reconnects(command, other, server));
    const isOver = again !== null && again.id > (apart?.id ?? 0) && again.at <= since;
    return apart === null || isOver ? [] : [apart];
  });
  if (acts.length > 0) return [...new Map(acts.map((act) => [act.id, act])).values()].sort((a, b) => b.id - a.id);
  const lost = lastEventWhere(history, id, EventMark.lost, 0, ({ at, envelope }) => {
    return at < since || (envelope !== null && silent.includes(envelope.from) && envelope.to === server);
  });
  return lost === null || lost.at < since ? [] : [lost];
}

const NONE: SimEvent | null = null as SimEvent | null;

/** Who is expected to be heard: the leader, or before there is one the candidate it has voted for. */
function awaitedBy({ persistent, volatile }: NonNullable<SimEvent['before']>): ServerId {
  return volatile.leaderId === NOBODY ? persistent.votedFor : volatile.leaderId;
}

/** What the awaited server said last that got through; it must have been able to speak until then. */
function lastSignOf(history: History, { cause }: SimEvent, awaited: ServerId): EventId {
  const set = eventOf(history, cause);
  if (set === null) return NO_EVENT;
  return set.envelope?.from === awaited ? set.envelope.sentBy : set.id;
}

/** A single message that was lost on the way, or that the user dropped, holds or delays. */
function isStopped(event: SimEvent, from: ServerId, to: ServerId): boolean {
  const { envelope, lost } = event;
  if (envelope === null || envelope.from !== from || envelope.to !== to) return false;
  return lost !== null || isCommand(event, 'hold', 'delay');
}

/** It stepped down, so it had nothing more to say as a leader. */
const wasDeposed = ({ before, after }: SimEvent): boolean =>
  before?.volatile.role.name === 'leader' && after?.volatile.role.name === 'follower';

/** Heartbeats go by their sender's clock. */
function slowClock(history: History, before: EventId, sender: ServerId): SimEvent | null {
  const drift = driftOf(history, before, sender);
  return Number(drift?.command!.args['rate']) < ACCURATE_CLOCK.rate ? drift : null;
}

/** No message failed: the user has made heartbeats rarer, or slower, than this server could wait for. */
function slowed(history: History, { id, at, since }: SimEvent): SimEvent | null {
  const waited: Micros = at - since;
  const last = lastCommand(history, id, ({ name, args }) => name === 'setDial' && SLOWING.has(String(args['dial'])));
  return last !== null && Number(last.command!.args['value']) >= waited ? last : null;
}
const SLOWING: ReadonlySet<string> = new Set(['heartbeatInterval', 'latency', 'jitter']);
