/** Finds a client's operation in a history, and the events at which servers took and answered its requests. */
import type { RequestId } from '../../../raft/core/types.ts';
import type { SimOperation } from '../../../sim/state/operation.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import type { History } from '../../record/history.ts';
import { worldAt } from '../../record/replay.ts';
import { toArray } from '../../../sim/util/append-only-list.ts';
import { CLIENT, type EventId, type SimEvent } from '../../../sim/state/types.ts';
import type { World } from '../../../sim/state/world.ts';
import { eventOf, lastEventAtServer } from './events.ts';

/** As it stands now. */
export function operationOf(
  { clients }: World,
  named: { readonly operation: number } | { readonly client: number },
): SimOperation | undefined {
  const isIt = ({ id, client }: SimOperation) => ('client' in named ? client === named.client : id === named.operation);
  return clients.open.findLast(isIt) ?? toArray(clients.closed).findLast(isIt);
}

/** A client's request, a follower's question about it, or an answer to either. */
export const isAboutRequest = (envelope: Envelope | null, request: RequestId): boolean =>
  envelope !== null && 'request' in envelope.body && envelope.body.request === request;

/** Where the server of event `from` took the request, from a client or from a follower. */
export const arrivalOf = (history: History, from: EventId, request: RequestId): SimEvent | null =>
  lastEventAtServer(
    history,
    from,
    ({ envelope }) => isAboutRequest(envelope, request) && envelope!.body.type.endsWith('Request'),
  );

/** A server's answer to one request. */
export interface ServerResponse {
  readonly event: SimEvent;
  /** Among the requests that it served. */
  readonly place: number;
  readonly arrival: SimEvent | null;
  /** As it stood when the client sent the request. */
  readonly operation: SimOperation | null;
}

/** The answer that a client hears in this event, or that a server gives: a read's, where there are several. */
export function serverResponseOf(history: History, about: SimEvent): ServerResponse | null {
  const { envelope, kind, command, served } = about;
  const isHeard = envelope?.body.type === 'ClientAnswer' && (kind === 'deliver' || command?.name === 'deliver');
  const told = isHeard ? envelope.body : (served.find(({ asked }) => asked.command['op'] === 'get') ?? served[0])?.told;
  if (told === undefined) return null;
  const event = isHeard ? eventOf(history, envelope.sentBy) : about;
  const place = event?.served.findIndex(({ asked }) => asked.request === told.request) ?? -1;
  // The user's copy of an answer was sent by no server.
  if (event === null || place < 0) return null;
  const arrival = arrivalOf(history, event.id, told.request);
  return { event, place, arrival, operation: arrival && operationIn(history, arrival) };
}

/** The operation of the client that acts in this event, or whose request it is about. */
export function operationIn(history: History, { operation, envelope }: SimEvent): SimOperation | null {
  if (operation !== null || envelope?.from !== CLIENT) return operation;
  return operationSentIn(history, envelope.sentBy, ({ request }) => isAboutRequest(envelope, request));
}

/** An operation as it stood after this event. The event names one, but all writes that waited for a session leave together. */
export function operationSentIn(
  history: History,
  id: EventId,
  fits: (operation: SimOperation) => boolean,
): SimOperation | null {
  const named = eventOf(history, id)?.operation ?? null;
  if (named === null || fits(named)) return named;
  return worldAt(history, { events: id + 1, now: 0 }).clients.open.find(fits) ?? null;
}
