/**
 * Explains timeouts. A timeout is caused by a message that did not arrive, so it has no direct cause. These functions
 * search for a fault in the time since the server last heard from the server that it was waiting for.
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

/**
 * Returns the event that kept the server from receiving a message that would have reset its timer; null if there is
 * none.
 */
export function findTimeoutCause(history: History, timeout: SimEvent): SimEvent | null {
  const { before, server, id } = timeout;
  const awaited = before === null ? NOBODY : awaitedBy(before);
  if (awaited === NOBODY || awaited === server) return null;
  const since = lastContactWith(history, timeout, awaited);
  const removal = removalOf(history, timeout, since);
  if (removal !== null) return removal;
  const found = { stopped: NONE, single: NONE, deposed: NONE };
  lastEventWhere(history, id, EventMark.act | EventMark.lost | EventMark.role, 0, (event) => {
    if (event.id <= since) return true;
    if (stopsServer(event, awaited) || cutsLink(event, awaited, server)) found.stopped = event;
    else if (stopsMessage(event, awaited, server)) found.single = event;
    else if (event.server === awaited && wasDeposed(event)) found.deposed = event;
    return false;
  });
  const { stopped, single, deposed } = found;
  // The link may have been cut before the last message arrived. Such a cut is found through a message that it dropped
  // later.
  if (stopped === null && single?.lost === 'cut') return lastCut(history, single.id, awaited, server) ?? single;
  return (
    stopped ??
    single ??
    deposed ??
    findLinkDegradationEvent(history, id, 'slowLink', awaited, server) ??
    slowClock(history, id, awaited) ??
    slowSettingChange(history, timeout)
  );
}

/**
 * Returns the event in which a leader removed the server and stopped sending to it, even the removal itself (MC-12).
 */
function removalOf(history: History, { id, server }: SimEvent, since: EventId): SimEvent | null {
  const last = lastEventWhere(history, id, EventMark.append, 0, ({ id: other, before, after, fired, options }) => {
    if (other <= since) return true;
    if (!fired.map(configurationStepOf).some((step) => step === 'single' || step === 'new')) return false;
    return membersOf(before!, options).includes(server) && !membersOf(after!, options).includes(server);
  });
  return last !== null && last.id > since ? last : null;
}

/**
 * For a leader that steps down after a quorum check (CQ-1), returns the commands that blocked the responses, newest
 * first. If there are none, returns a message loss since the previous check.
 */
export function findMissingResponseCauses(history: History, event: SimEvent): readonly SimEvent[] {
  const { before, server, id, since, fired } = event;
  const role = before?.volatile.role;
  if (role?.name !== 'leader' || !fired.some(isQuorumLoss)) return [];
  const { heard } = role.extras;
  const silent = [...role.nextIndex.keys()].filter(
    (other) => other !== 0 && other !== server && !heard.includes(other),
  );
  const faults = silent.flatMap((other) => {
    const separation = lastCommand(history, id, (command) => separates(command, other, server));
    const reconnection = lastCommand(history, id, (command) => reconnects(command, other, server));
    const wasHealed = reconnection !== null && reconnection.id > (separation?.id ?? 0) && reconnection.at <= since;
    return separation === null || wasHealed ? [] : [separation];
  });
  if (faults.length > 0)
    return [...new Map(faults.map((fault) => [fault.id, fault])).values()].sort((a, b) => b.id - a.id);
  const lost = lastEventWhere(history, id, EventMark.lost, 0, ({ at, envelope }) => {
    return at < since || (envelope !== null && silent.includes(envelope.from) && envelope.to === server);
  });
  return lost === null || lost.at < since ? [] : [lost];
}

const NONE: SimEvent | null = null as SimEvent | null;

/** Returns the server that this one expects to hear from: its leader, or otherwise the candidate that it voted for. */
function awaitedBy({ persistent, volatile }: NonNullable<SimEvent['before']>): ServerId {
  return volatile.leaderId === NOBODY ? persistent.votedFor : volatile.leaderId;
}

/**
 * Returns the event that sent the last message received from the awaited server. Any fault must be later than that.
 */
function lastContactWith(history: History, { cause }: SimEvent, awaited: ServerId): EventId {
  const timerReset = eventOf(history, cause);
  if (timerReset === null) return NO_EVENT;
  return timerReset.envelope?.from === awaited ? timerReset.envelope.sentBy : timerReset.id;
}

/** Whether the event lost, dropped, held or delayed a single message on this link. */
function stopsMessage(event: SimEvent, from: ServerId, to: ServerId): boolean {
  const { envelope, lost } = event;
  if (envelope === null || envelope.from !== from || envelope.to !== to) return false;
  return lost !== null || isCommand(event, 'hold', 'delay');
}

/** Whether a leader stepped down in this event, which ends its heartbeats. */
const wasDeposed = ({ before, after }: SimEvent): boolean =>
  before?.volatile.role.name === 'leader' && after?.volatile.role.name === 'follower';

/** Returns the command that slowed the sender's clock, which also slows its heartbeats. */
function slowClock(history: History, before: EventId, sender: ServerId): SimEvent | null {
  const drift = driftOf(history, before, sender);
  return Number(drift?.command!.args['rate']) < ACCURATE_CLOCK.rate ? drift : null;
}

/**
 * Returns the last change to the heartbeat interval, latency or jitter, if its value is at least the time the server
 * waited.
 */
function slowSettingChange(history: History, { id, at, since }: SimEvent): SimEvent | null {
  const waited: Micros = at - since;
  const last = lastCommand(
    history,
    id,
    ({ name, args }) => name === 'setDial' && SLOWING_SETTINGS.has(String(args['dial'])),
  );
  return last !== null && Number(last.command!.args['value']) >= waited ? last : null;
}
const SLOWING_SETTINGS: ReadonlySet<string> = new Set(['heartbeatInterval', 'latency', 'jitter']);
