/** Answers to questions by range or by name: events, a message. */
import {
  describeRecordedEvent,
  type EventPage,
  type EventRow,
  eventById,
  listEvents,
  type History,
} from '../../../history/index.ts';
import { messageInFlight } from '../../../sim/index.ts';
import { messageFields } from './message-fields.ts';
import type { MessageField, SimulationRequest } from '../frame/types.ts';

type Of<Type extends SimulationRequest['type']> = Extract<SimulationRequest, { type: Type }>;

/** However many are asked for, an answer stays about as small as a frame. */
const MOST_ROWS = 24;

export function queryEvents(history: History, { query }: Of<'events'>): EventPage {
  return listEvents(history, { ...query, limit: Math.min(query.limit, MOST_ROWS) });
}

/** Null when there is no such event. */
export function queryEventRow(history: History, { event: id }: Of<'row'>): EventRow | null {
  const event = eventById(history, id);
  return event === undefined ? null : describeRecordedEvent(history, event);
}

/** Null when the message is no longer on its way. */
export function queryMessageFields({ world }: History, { message }: Of<'message'>): readonly MessageField[] | null {
  const envelope = messageInFlight(world, message);
  return envelope === null ? null : messageFields(envelope);
}
