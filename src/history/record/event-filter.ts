/** Which events a list is about: by what kind of interest they hold, and by whom they concern. */
import type { ServerId } from '../../raft/core/types.ts';
import { CLIENT, KEY_EVENT_MARKS, EventMark, type SimEvent } from '../../sim/state/types.ts';
import { endsMessage } from '../../sim/network/message-end.ts';

export type EventFilter = 'key' | 'all' | 'faults' | 'refused';

/** Marks of what the filter "Faults" shows: what the user broke, and what the network lost. */
export const FAULT_MARKS = EventMark.fault | EventMark.lost | EventMark.violation;

const ALL_MARKS = -1;
/** An event passes a filter when it has one of these marks; with `all` every event does, marked or not. */
const FILTER_MARKS: Readonly<Record<EventFilter, number>> = {
  all: ALL_MARKS,
  key: KEY_EVENT_MARKS,
  faults: FAULT_MARKS,
  refused: EventMark.refusal,
};

export function passesFilter({ marks }: SimEvent, filter: EventFilter): boolean {
  return filter === 'all' || (marks & FILTER_MARKS[filter]) !== 0;
}

/** Whether it happened at the server, or at none but to a message of its own; `server` 0 asks about nobody. */
export function concernsServer(event: SimEvent, server: ServerId): boolean {
  if (server === 0) return true;
  const { envelope } = event;
  if (event.server !== CLIENT || envelope === null || !endsMessage(event)) return event.server === server;
  return envelope.from === server || envelope.to === server;
}
