/** The network: draws a message's fate when it is sent, and carries it. */
import type { ServerId } from '../../raft/core/types.ts';
import type { SimClient } from '../state/clients.ts';
import { clientOfEnvelope, type Envelope, type MessageFate } from '../state/envelope.ts';
import type { SimNode } from '../state/node.ts';
import { degradeLink, findDegradedLink } from './degraded-links.ts';
import { DueKind, FROM_INBOX, enqueue, type EventQueue, removeWhere } from '../state/event-queue.ts';
import { drawRandom, RandomPurpose, scaleRandom, streamOf } from '../util/random.ts';
import { CLIENT, type MessageId, type Micros } from '../state/types.ts';
import { linkIndex, type World } from '../state/world.ts';

/**
 * Sends `body` now. One counter per directed link serves all its streams, so moving one dial changes what that dial
 * means for each message and nothing else. Clients hold connections, on which nothing is duplicated.
 * `later`: what its sender takes before it is on its way.
 */
export function transmit(world: World, from: ServerId, to: ServerId, body: Envelope['body'], later = 0): void {
  const link = linkIndex(world, from, to);
  const counter = world.sentOn[link]!++;
  if (world.cut[link] === 1 || ((from === CLIENT || to === CLIENT) && isClientCut(world, { from, to, body }))) {
    const envelope = createEnvelope(world, from, to, world.now, 'lose', 0, body);
    enqueue(world.queue, world.now, world.seq++, DueKind.cut, world.events, envelope);
    return;
  }
  if (world.manual) {
    world.held.push(createEnvelope(world, from, to, Infinity, 'held', 0, body));
    return;
  }
  const { duplication } = world.dials;
  const fate: MessageFate = isLost(world, from, to, counter) ? 'lose' : 'arrive';
  const envelope = createEnvelope(
    world,
    from,
    to,
    world.now + later + latency(world, RandomPurpose.latency, from, to, counter),
    fate,
    0,
    body,
  );
  scheduleDelivery(world, envelope);
  if (
    duplication > 0 &&
    from !== CLIENT &&
    to !== CLIENT &&
    drawChance(world, RandomPurpose.duplication, from, to, counter, duplication)
  ) {
    const arrival = world.now + later + latency(world, RandomPurpose.duplicateLatency, from, to, counter);
    scheduleDelivery(world, createEnvelope(world, from, to, arrival, 'arrive', envelope.id, body));
  }
}

function isLost(world: World, from: ServerId, to: ServerId, counter: number): boolean {
  const { loss } = world.dials;
  if (loss > 0 && drawChance(world, RandomPurpose.loss, from, to, counter, loss)) return true;
  const poor = findDegradedLink(world, from, to);
  return poor !== undefined && drawChance(world, RandomPurpose.flakyLink, from, to, counter, poor.loss * 10);
}

function isClientCut({ clients }: World, envelope: Pick<Envelope, 'from' | 'to' | 'body'>): boolean {
  const server = envelope.from === CLIENT ? envelope.to : envelope.from;
  return clients.all[clientOfEnvelope(envelope) - 1]?.cutFrom.includes(server) === true;
}

function scheduleDelivery(world: World, envelope: Envelope): void {
  enqueue(world.queue, envelope.deliverAt, world.seq++, DueKind.message, 0, envelope);
}

/** Gives a message in flight another arrival; Infinity holds it. */
export function rescheduleMessage(world: World, envelope: Envelope, deliverAt: Micros): void {
  removeFromFlight(world, envelope.id);
  const held = deliverAt === Infinity;
  const changed: Envelope = {
    ...envelope,
    deliverAt,
    fate: held ? 'held' : envelope.fate === 'held' ? 'arrive' : envelope.fate,
  };
  if (held) world.held.push(changed);
  else scheduleDelivery(world, changed);
}

/** The user takes the clock: everything in flight waits, whatever its fate was. */
export function holdAllMessages(world: World): void {
  const { queue } = world;
  world.held = messagesInFlight(world).map((envelope) => ({ ...envelope, deliverAt: Infinity, fate: 'held' }));
  removeWhere(queue, (slot) => isInFlight(queue, slot));
}

/** The clock runs again: everything that is held sets out now and arrives, after a latency drawn afresh. */
export function sendAllHeld(world: World): void {
  const held = world.held.sort((a, b) => a.id - b.id);
  world.held = [];
  for (const envelope of held) {
    const { from, to } = envelope;
    const counter = world.sentOn[linkIndex(world, from, to)]!++;
    const deliverAt = world.now + latency(world, RandomPurpose.latency, from, to, counter);
    scheduleDelivery(world, { ...envelope, deliverAt, fate: 'arrive' });
  }
}

/** Sends a copy on its own way from now on: the user's duplicate. */
export function sendDuplicate(world: World, original: Envelope): void {
  const { from, to, body, id } = original;
  const counter = world.sentOn[linkIndex(world, from, to)]!++;
  const arrival = world.manual
    ? Infinity
    : world.now + latency(world, RandomPurpose.duplicateLatency, from, to, counter);
  const copy = createEnvelope(world, from, to, arrival, world.manual ? 'held' : 'arrive', id, body);
  if (world.manual) world.held.push(copy);
  else scheduleDelivery(world, copy);
}

/** Cuts a directed link: what is under way on it stops now, each message as an event of its own. */
export function cutLink(world: World, from: ServerId, to: ServerId): void {
  world.cut[linkIndex(world, from, to)] = 1;
  stopMessages(world, (envelope) => envelope.from === from && envelope.to === to);
}

/** Cuts a client's links to these servers, both ways, and opens its others. */
export function cutClientFrom(world: World, client: SimClient, servers: readonly ServerId[]): void {
  client.cutFrom = servers;
  stopMessages(world, (envelope) => isClientCut(world, envelope));
}

function stopMessages(world: World, isStopped: (envelope: Envelope) => boolean): void {
  for (const envelope of messagesInFlight(world).filter(isStopped)) {
    removeFromFlight(world, envelope.id);
    enqueue(world.queue, world.now, world.seq++, DueKind.cut, world.events, envelope);
  }
}

export function openLink(world: World, from: ServerId, to: ServerId): void {
  world.cut[linkIndex(world, from, to)] = 0;
}

/** Open, and neither flaky nor slow. */
export function restoreLink(world: World, from: ServerId, to: ServerId): void {
  openLink(world, from, to);
  degradeLink(world, from, to, { loss: 0, delay: 0 });
}

/** What is on its way or held, by id. A message that waits at a paused server has arrived and is not among them. */
export function messagesInFlight(world: World): Envelope[] {
  const { queue } = world;
  const found = world.held.slice();
  for (let i = 0; i < queue.size; i++) {
    const slot = queue.heap[i]!;
    if (isInFlight(queue, slot)) found.push(queue.envelope[slot]!);
  }
  return found.sort((a, b) => a.id - b.id);
}

/** What has arrived at a server that is paused, or was until just now, and has not been handled. */
export function messagesWaiting({ queue }: World, { id, inbox }: SimNode): Envelope[] {
  const found = inbox.flatMap(({ envelope }) => envelope ?? []);
  for (let i = 0; i < queue.size; i++) {
    const slot = queue.heap[i]!;
    const isBack = queue.kind[slot] === DueKind.message && queue.data[slot] === FROM_INBOX;
    if (isBack && queue.envelope[slot]!.to === id) found.push(queue.envelope[slot]!);
  }
  return found;
}

/** Messages that wait for their sender's disk, are in the network, or wait at a paused server. */
export const pendingMessages = (world: World): readonly Pick<Envelope, 'to' | 'body'>[] => [
  ...world.nodes.flatMap(({ held }) =>
    held.flatMap(({ to, message }) => (message === null ? [] : { to, body: message })),
  ),
  ...messagesInFlight(world),
  ...world.nodes.flatMap((node) => messagesWaiting(world, node)),
];

export function messageInFlight({ queue, held }: World, id: MessageId): Envelope | null {
  for (let i = 0; i < queue.size; i++) {
    const slot = queue.heap[i]!;
    if (isInFlight(queue, slot) && queue.envelope[slot]!.id === id) return queue.envelope[slot]!;
  }
  return held.find((envelope) => envelope.id === id) ?? null;
}

/** Whether a slot in use is a message that has not arrived; one that a resume has put back had. */
function isInFlight({ kind, data }: EventQueue, slot: number): boolean {
  return kind[slot] === DueKind.message && data[slot] !== FROM_INBOX;
}

export function removeFromFlight(world: World, id: MessageId): void {
  const { queue } = world;
  world.held = world.held.filter((envelope) => envelope.id !== id);
  removeWhere(queue, (slot) => isInFlight(queue, slot) && queue.envelope[slot]!.id === id);
}

function createEnvelope(
  world: World,
  from: ServerId,
  to: ServerId,
  deliverAt: Micros,
  fate: MessageFate,
  duplicateOf: MessageId,
  body: Envelope['body'],
): Envelope {
  return {
    id: world.nextMessage++,
    from,
    to,
    sentAt: world.now,
    deliverAt,
    sentBy: world.events,
    fate,
    duplicateOf,
    body,
  };
}

function latency(world: World, purpose: RandomPurpose, from: ServerId, to: ServerId, counter: number): Micros {
  const { latency, jitter } = world.dials;
  const least = latency + (findDegradedLink(world, from, to)?.delay ?? 0);
  if (jitter === 0) return least;
  return least + scaleRandom(drawRandom(world.run.seed, streamOf(purpose, from, to), counter), jitter);
}

/** True in `perMille` of a thousand draws. */
function drawChance(
  world: World,
  purpose: RandomPurpose,
  from: ServerId,
  to: ServerId,
  counter: number,
  perMille: number,
): boolean {
  return scaleRandom(drawRandom(world.run.seed, streamOf(purpose, from, to), counter), 999) < perMille;
}

/**
 * The groups of servers that can still reach each other, directly or through others and be it one way only; empty
 * when that is all of them, so that there is no partition.
 */
export function partitionSides(world: World): readonly (readonly ServerId[])[] {
  const ids = world.nodes.map(({ id }) => id);
  const joined = (a: ServerId, b: ServerId) =>
    world.cut[linkIndex(world, a, b)] === 0 || world.cut[linkIndex(world, b, a)] === 0;
  const sides: ServerId[][] = [];
  for (const id of ids) {
    const reached = sides.filter((side) => side.some((other) => joined(id, other)));
    const merged = [...reached.flat(), id].sort((a, b) => a - b);
    sides.splice(0, sides.length, ...sides.filter((side) => !reached.includes(side)), merged);
  }
  return sides.length < 2 ? [] : sides.sort((a, b) => a[0]! - b[0]!);
}
