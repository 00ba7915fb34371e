/** What an event led to so far, and what it sent that has not arrived yet. */
import type { History } from '../../record/history.ts';
import { cachedEventRow } from '../../record/event-rows.ts';
import { messageKind } from '../../../sim/network/message-kind.ts';
import { messagesInFlight } from '../../../sim/network/network.ts';
import { EventMark, type SimEvent } from '../../../sim/state/types.ts';
import type { EventRow } from '../../describe/types.ts';
import { eventOf } from '../lookup/events.ts';
import { findTimeoutCause } from './silence.ts';
import type { Explanation } from '../types.ts';

const MAX_EFFECTS = 8;
/** What comes of an event comes soon, or not at all. */
const FAR_AHEAD = 5000;
/** A fault may be the reason of many a silence; the first of them make the point. */
const MAX_SILENCES = 4;

export function effectsOf(history: History, event: SimEvent): EventRow[] {
  const found: EventRow[] = [];
  let silences = (event.marks & (EventMark.act | EventMark.lost)) === 0 ? MAX_SILENCES : 0;
  for (let id = event.id + 1; id <= event.id + FAR_AHEAD && found.length < MAX_EFFECTS; id++) {
    const other = eventOf(history, id);
    if (other === null) break;
    let follows = other.cause === event.id;
    if (!follows && silences < MAX_SILENCES && other.timer === 'election') {
      silences++;
      follows = findTimeoutCause(history, other)?.id === event.id;
    }
    if (follows) found.push(cachedEventRow(history, other));
  }
  return found;
}

/** Messages of the event that are on their way at the present. */
export function messagesStillInFlight({ world }: History, event: SimEvent): Explanation['inFlight'] {
  return messagesInFlight(world)
    .filter(({ sentBy }) => sentBy === event.id)
    .map((envelope) => ({
      message: envelope.id,
      kind: messageKind(envelope),
      to: envelope.to,
      deliverAt: envelope.deliverAt,
    }));
}
