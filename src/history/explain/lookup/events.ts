/** How explanations read a history: by number, and backwards by what an event holds. */
import { allLeaders, allTerms, createdAt } from '../../../sim/state/ghost.ts';
import { findLastEvent } from '../../queries/event-search.ts';
import type { History } from '../../record/history.ts';
import { eventById, segmentOf } from '../../record/replay.ts';
import { type EventId, EventMark, NO_EVENT, type SimEvent } from '../../../sim/state/types.ts';
import { entryAt, lastIndex, type Log, termAt } from '../../../raft/core/log.ts';
import type { Index, ServerId, Term } from '../../../raft/core/types.ts';

/** A search ends after so many segments with the right marks and the wrong events: made again, each takes its time. */
const MAX_SEGMENTS = 40;

export function eventOf(history: History, id: EventId): SimEvent | null {
  return id === NO_EVENT ? null : (eventById(history, id) ?? null);
}

/** The last event before `before` that has one of `marks` and `fits`; at `server` alone unless that is 0. */
export function lastEventWhere(
  history: History,
  before: EventId,
  marks: number,
  server: ServerId,
  fits: (event: SimEvent) => boolean,
): SimEvent | null {
  let segments = 0;
  let segment = -1;
  let event = findLastEvent(history, before, marks, server);
  while (event !== null) {
    if ((server === 0 || event.server === server) && fits(event)) return event;
    event = findLastEvent(history, event.id, marks, server);
    if (event === null || segmentOf(history, event.id) === segment) continue;
    segment = segmentOf(history, event.id);
    if (++segments > MAX_SEGMENTS) return null;
  }
  return null;
}

/** So many of a server's own events are looked through. */
const LATELY = 2000;

/** The last event that `fits` at the server of event `from`, that one included. For what has no mark to be found by. */
export function lastEventAtServer(
  history: History,
  from: EventId,
  fits: (event: SimEvent) => boolean,
): SimEvent | null {
  let event = eventOf(history, from);
  for (let read = 0; event !== null && read < LATELY; read++) {
    if (fits(event)) return event;
    event = eventOf(history, event.previous);
  }
  return null;
}

/** The election that made `server` leader of `term`, before `before`. */
export function electionOf(history: History, server: ServerId, term: Term, before: EventId): SimEvent | null {
  const { ghost } = history.end;
  for (const leader of ghost === null ? [] : allLeaders(ghost)) {
    if (leader.term === term && leader.server === server && leader.electedBy < before) {
      return eventOf(history, leader.electedBy);
    }
  }
  return lastEventWhere(
    history,
    before,
    EventMark.role,
    server,
    (event) => becameLeader(event) && termAfter(event) === term,
  );
}

/** The event in which the entry came into the world, at the leader of its term; null for those a run starts with. */
export function creationOf(history: History, index: Index, term: Term, before: EventId): SimEvent | null {
  const { ghost } = history.end;
  for (const record of ghost === null ? [] : allTerms(ghost)) {
    const created = record.term === term ? createdAt(record, index) : undefined;
    if (created !== undefined) return created.event < before ? eventOf(history, created.event) : null;
  }
  return lastEventWhere(history, before, EventMark.append, 0, (event) => gainedEntry(event, index, term));
}

/** Whether the server's log held the entry after the event and not before it. */
export function gainedEntry({ before, after }: SimEvent, index: Index, term: Term): boolean {
  return before !== null && after !== null && holdsEntry(after, index, term) && !holdsEntry(before, index, term);
}

export function holdsEntry({ persistent }: NonNullable<SimEvent['after']>, index: Index, term: Term): boolean {
  return entryAt(persistent.log, index) !== undefined && termAt(persistent.log, index) === term;
}

/** Where the server's log ended just before `before`. */
export function logEndOf(history: History, server: ServerId, before: EventId): Index {
  const changed = lastEventWhere(
    history,
    before,
    EventMark.append | EventMark.truncate,
    server,
    ({ after }) => after !== null,
  );
  if (changed !== null) return lastIndex(changed.after!.persistent.log);
  return history.world.run.initial?.find(({ id }) => id === server)?.log.length ?? 0;
}

/** SN-9: what a snapshot covers is committed, so it agrees with whatever a leader has there. */
export const logMatchesAt = (log: Log, index: Index, term: Term): boolean =>
  index < log.base.index || termAt(log, index) === term;

export function becameLeader({ before, after }: SimEvent): boolean {
  return after?.volatile.role.name === 'leader' && before?.volatile.role.name !== 'leader';
}

export const termAfter = ({ after }: SimEvent): Term => after?.persistent.currentTerm ?? 0;
