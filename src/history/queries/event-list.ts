/** The Events list: rows on demand, by filter, up to the present. */
import type { ServerId } from '../../raft/core/types.ts';
import type { EventId, SimEvent } from '../../sim/state/types.ts';
import type { EventRow } from '../describe/types.ts';
import type { History } from '../record/history.ts';
import { segmentEvents, segmentOf } from '../record/replay.ts';
import { cachedEventRow } from '../record/event-rows.ts';
import { concernsServer, type EventFilter, passesFilter } from '../record/event-filter.ts';
import { talliedEvents } from '../record/tally.ts';

export interface EventQuery {
  readonly filter: EventFilter;
  /** Only this server's; 0 for all. */
  readonly server?: ServerId;
  /** Only rows older than this event. */
  readonly before?: EventId;
  /** Only rows newer than this event. */
  readonly after?: EventId;
  /** The newest so many of those that match. */
  readonly limit: number;
}

export interface EventPage {
  /** Newest first. */
  readonly rows: readonly EventRow[];
  /** How many events match filter and server, from the start to the present. */
  readonly matching: number;
  /** Events from the start to the present. */
  readonly total: number;
}

export function listEvents(history: History, query: EventQuery): EventPage {
  const { filter, server = 0, before = Infinity, after = -1, limit } = query;
  const matches = (event: SimEvent) => passesFilter(event, filter) && concernsServer(event, server);
  const hasAny = (number: number) => countBetween(history, filter, server, number) > 0;
  const rows = listRowsNewestFirst(history, { before, after, limit }, hasAny, matches);
  return { rows, matching: countEvents(history, filter, server), total: history.world.events };
}

/** How many events pass `filter`, from the start to the present; `server` 0 for all. */
export function countEvents(history: History, filter: EventFilter, server: ServerId = 0): number {
  const { world, tallies, segmentSize } = history;
  if (filter === 'all' && server === 0) return world.events;
  const number = segmentOf(history, world.events);
  let count = talliedEvents(tallies[number]!, filter, server);
  const rest = world.events % segmentSize;
  if (rest === 0) return count;
  const events = segmentEvents(history, number);
  for (let i = 0; i < rest; i++) if (passesFilter(events[i]!, filter) && concernsServer(events[i]!, server)) count++;
  return count;
}

/** Rows of the events that match, up to the present; segments that are known to hold none are passed by. */
export function listRowsNewestFirst(
  history: History,
  { before, after, limit }: { readonly before: EventId; readonly after: EventId; readonly limit: number },
  hasAny: (segment: number) => boolean,
  matches: (event: SimEvent) => boolean,
): EventRow[] {
  const rows: EventRow[] = [];
  const { segmentSize, tallies } = history;
  let id = Math.min(before, history.world.events) - 1;
  while (id > after && rows.length < limit) {
    const number = segmentOf(history, id);
    const first = number * segmentSize;
    if (number === tallies.length - 1 || hasAny(number)) {
      const events = segmentEvents(history, number);
      for (; id >= first && id > after && rows.length < limit; id--) {
        const event = events[id - first]!;
        if (matches(event)) rows.push(cachedEventRow(history, event));
      }
    } else id = first - 1;
  }
  return rows;
}

function countBetween(history: History, filter: EventFilter, server: ServerId, number: number): number {
  const { tallies } = history;
  const upTo = (boundary: number) => talliedEvents(tallies[boundary]!, filter, server);
  return upTo(number + 1) - upTo(number);
}
