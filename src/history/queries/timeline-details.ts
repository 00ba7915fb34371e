/** Messages and events of a time range, one by one, while they are few enough to be drawn. */
import { isIgnoredVoteRequest } from '../../raft/roles/leader-stickiness.ts';
import { clientStatusChange } from '../../sim/clients/knowledge.ts';
import { messageKind, messageTerm } from '../../sim/network/message-kind.ts';
import { messagesInFlight } from '../../sim/network/network.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import { CLIENT, type EventId, type MessageId, type Micros, NO_EVENT, type SimEvent } from '../../sim/state/types.ts';
import type { World } from '../../sim/state/world.ts';
import { endsMessage } from '../../sim/network/message-end.ts';
import type { History } from '../record/history.ts';
import { eventsFrom, worldAtTime } from '../record/replay.ts';
import { countWhile } from '../../sim/util/binary-search.ts';
import type { TimelineEvent, TimelineMessage } from './timeline.ts';

/** So many events are looked at for one picture, and so many behind it for the ends of what was on its way. */
const MAX_EVENTS = 30_000;
const MAX_LOOKAHEAD = 2000;

/** Messages that were on their way at some time in the range; null when there are more than `most`. */
export function messagesBetween(history: History, from: Micros, to: Micros, most: number): TimelineMessage[] | null {
  if (arrivals(history, from, to) > most) return null;
  const strokes = new Map<MessageId, TimelineMessage>();
  const first = firstEvent(history, from);
  let looked = 0;
  let last = NO_EVENT;
  for (const event of eventsFrom(history, first)) {
    if (event.at > to) break;
    last = event.id;
    const { envelope } = event;
    if (envelope === null || !endsMessage(event) || event.at < from) continue;
    // What waited at a paused server is handled later, but it came when it came first.
    if (event.kind === 'deliver' && event.at !== envelope.deliverAt) continue;
    if (!strokes.has(envelope.id)) strokes.set(envelope.id, toTimelineMessage(envelope, event));
    if (strokes.size > most || ++looked > MAX_EVENTS) return null;
  }
  addMessagesInFlight(history, strokes, Math.max(last + 1, first), to);
  return strokes.size > most ? null : [...strokes.values()];
}

/** Events at servers and at the client; null when there are more than `most`. */
export function eventsBetween(history: History, from: Micros, to: Micros, most: number): TimelineEvent[] | null {
  const dots: TimelineEvent[] = [];
  const first = firstEvent(history, from);
  if (firstEvent(history, to) - first > most + 2 * history.segmentSize) return null;
  for (const event of eventsFrom(history, first)) {
    const { id, at, server, marks, operation } = event;
    if (at > to) break;
    if (at < from || (server === CLIENT && operation === null)) continue;
    if (dots.length === most) return null;
    const client = server === CLIENT ? clientStatusChange(event) : undefined;
    const where = server === CLIENT && { atClient: operation!.client };
    dots.push({ event: id, at, server, marks, ...where, ...(client && { client }) });
  }
  return dots;
}

/** What is on its way at `to`: where and when it ended is seen a little later, if that is known. */
function addMessagesInFlight(
  history: History,
  strokes: Map<MessageId, TimelineMessage>,
  next: EventId,
  to: Micros,
): void {
  const { end } = history;
  const world: World = to >= end.now ? end : worldAtTime(history, to);
  const flying = new Map<MessageId, Envelope>();
  for (const envelope of messagesInFlight(world)) flying.set(envelope.id, envelope);
  let looked = 0;
  if (world !== end && flying.size > 0) {
    for (const event of eventsFrom(history, next)) {
      const { envelope } = event;
      if (envelope === null || !flying.has(envelope.id) || !endsMessage(event)) {
        if (++looked > MAX_LOOKAHEAD) break;
        continue;
      }
      strokes.set(envelope.id, toTimelineMessage(envelope, event));
      flying.delete(envelope.id);
      if (flying.size === 0) break;
    }
  }
  for (const envelope of flying.values()) strokes.set(envelope.id, toTimelineMessage(envelope, null));
}

function toTimelineMessage(envelope: Envelope, end: SimEvent | null): TimelineMessage {
  const { id, from, to, sentAt, sentBy, deliverAt, body } = envelope;
  return {
    id,
    from,
    to,
    sentAt,
    endAt: end === null ? deliverAt : end.at,
    kind: messageKind(envelope),
    term: messageTerm(envelope),
    count: body.type === 'AppendEntriesRequest' ? body.entries.length : 0,
    end: end === null ? 'flying' : (end.lost ?? 'arrived'),
    sentBy,
    endedBy: end === null ? NO_EVENT : end.id,
    ...('client' in body && { client: body.client }),
    ...(end?.fired.some(isIgnoredVoteRequest) && { ignored: true }),
  };
}

/** The first event at `time` or later, or one at most a segment before it. */
function firstEvent({ checkpoints }: History, time: Micros): EventId {
  const before = countWhile(checkpoints, ({ world }) => world.now < time);
  return before === 0 ? 0 : checkpoints[before - 1]!.world.events;
}

/** How many messages between servers arrived from `from` to `to` at least: by checkpoints, without a look at events. */
function arrivals({ checkpoints, end }: History, from: Micros, to: Micros): number {
  const first = checkpoints[countWhile(checkpoints, ({ world }) => world.now < from)]?.world ?? end;
  const after = countWhile(checkpoints, ({ world }) => world.now <= to);
  const last = to >= end.now ? end : (checkpoints[after - 1]?.world ?? first);
  return last.deliveries - first.deliveries;
}
