/** Events as they are told, as plain data. */
import { describeEvent } from '../describe/event-row.ts';
import { EventMark, type SimEvent } from '../../sim/state/types.ts';
import type { EventRow } from '../describe/types.ts';
import type { History } from './history.ts';

/** How many rows are kept ready: those of a list that somebody pages through. */
const MAX_ROWS = 1024;

/** With the violations that it brought about. */
export function describeRecordedEvent({ end }: History, event: SimEvent): EventRow {
  if ((event.marks & EventMark.violation) === 0) return describeEvent(event);
  const { items, length } = end.violations;
  return describeEvent(
    event,
    items.slice(0, length).filter((violation) => violation.event === event.id),
  );
}

/** The same, the same object while it is asked for again and again. */
export function cachedEventRow(history: History, event: SimEvent): EventRow {
  const { rowCache } = history;
  const kept = rowCache.get(event.id);
  if (kept !== undefined) return kept;
  const row = describeRecordedEvent(history, event);
  if (rowCache.size >= MAX_ROWS) rowCache.clear();
  rowCache.set(event.id, row);
  return row;
}
