/**
 * A client outside the cluster: it asks the server it believes to lead, follows redirects, and tries others (CL-1). A write
 * that may have been taken is sent again only as often as its retries allow: without a session it could be executed twice
 * (§8). Where it cannot know, the outcome is *unknown*.
 */
import type { Command, Index, RequestId, ServerId } from '../../raft/types.ts';
import type { ClientAnswer, Envelope } from '../envelope.ts';
import { transmit } from '../network.ts';
import { Due, push, removeWhere } from '../queue.ts';
import { append } from '../tail.ts';
import { CLIENT, type EventId, Mark, type Micros, NO_EVENT } from '../types.ts';
import type { World } from '../world.ts';
import { anotherServer, firstServer, needsLeader } from './choosing.ts';
import type { Operation, Outcome, Search } from './operation.ts';
import { mustQueue, numbered, requestFor } from './requests.ts';
import { type Client, clientOf, dialFor } from './state.ts';
import type { WayId } from './ways.ts';
import { keepsBeat, nextCommand, planWork } from './workload.ts';

/** Pause before another server is tried where nobody named a leader: an election takes about that long. */
const RETRY_PAUSE: Micros = 50_000;
/** After so many requests for one operation the client gives up. */
export const MOST_ATTEMPTS = 20;

/** `target` is a server, or 0 for the client's own choice: that one may be down by now. `way`: null for a write. */
export function invoke(world: World, client: Client, command: Command, target: ServerId, way: WayId | null): void {
  const operation: Operation = {
    id: world.clients.nextOperation++,
    client: client.id,
    command,
    way,
    target,
    invokedAt: world.now,
    invokedBy: world.events,
    returnedAt: -1,
    returnedBy: NO_EVENT,
    outcome: 'pending',
    result: '',
    remark: '',
    answeredBy: NO_EVENT,
    index: 0,
    attempts: 0,
    asked: 0,
    search: 'asks',
    request: 0,
    askedAt: world.now,
    askedBy: world.events,
    doubtful: false,
    retries: 0,
    registers: way === null && world.options.sessions === true,
    clientId: 0,
    sequenceNum: 0,
  };
  world.clients.open.push(operation);
  ask(world, operation, target || firstServer(world, client, way), 'asks');
}

/** Its next operation is due that nobody has asked for by hand. */
export function work(world: World, client: Client): void {
  const command = nextCommand(world, client);
  world.draft.cause = client.worksSince;
  if (!keepsBeat(world, client)) client.busyWith = world.clients.nextOperation;
  invoke(world, client, command, 0, command['op'] === 'get' ? world.clients.reads : null);
  planWork(world, client, world.now);
}

/** An answer has arrived. One to a request that is no longer waited for changes nothing. */
export function receive(world: World, { body, from, sentBy }: Envelope): void {
  if (body.type !== 'ClientAnswer') return;
  const operation = openRequest(world, body.request);
  if (operation === undefined) {
    world.draft.operation = endedRequest(world, body.request);
    return;
  }
  switch (body.answer.status) {
    case 'applied':
    case 'read':
      return hearResult(world, operation, body, body.answer.index, sentBy);
    case 'unknown':
      return repeatOrEnd(world, operation);
    case 'notLeader':
      return tryElsewhere(world, operation, from, body.answer.leaderId);
  }
}

function hearResult(world: World, operation: Operation, body: ClientAnswer, index: Index, answeredBy: EventId): void {
  const client = clientOf(world.clients, operation.client);
  const { result, remark = '' } = body;
  if (needsLeader(operation.way)) client.leader = operation.asked;
  client.seen = Math.max(client.seen, index);
  if (operation.registers) beginSession(world, client, operation, index);
  else if (remark === 'expired') loseSession(world, client, operation);
  else end(world, { ...operation, result, remark, index, answeredBy }, 'done');
}

/** CL-2: the write that asked for the session sets out, and so do those that were queued behind it. */
function beginSession(world: World, client: Client, operation: Operation, clientId: Index): void {
  client.clientId = clientId;
  ask(world, operation, operation.asked, 'asks');
  const first = world.draft.operation;
  const queued = world.clients.open.filter((other) => other.client === client.id && other.search === 'queued');
  for (const other of queued) ask(world, other, other.target || operation.asked, 'asks');
  world.draft.operation = first;
}

/** CL-4: this request was not executed. If an earlier one may have been, a new session would not know of it. */
function loseSession(world: World, client: Client, operation: Operation): void {
  if (client.clientId === operation.clientId) {
    client.clientId = 0;
    client.sequenceNum = 0;
  }
  if (operation.doubtful || operation.attempts >= MOST_ATTEMPTS) giveUp(world, { ...operation, remark: 'expired' });
  else ask(world, { ...operation, registers: true, clientId: 0, sequenceNum: 0 }, operation.asked, 'asks');
}

/** The server asked is down: like a refused connection, this is known at once and certain. */
export function connectionRefused(world: World, envelope: Envelope): void {
  const { body, to } = envelope;
  const operation = body.type === 'ClientRequest' ? openRequest(world, body.request) : undefined;
  if (operation !== undefined) tryElsewhere(world, operation, to, 0);
}

/** The answer has taken too long. The request or the answer may be lost, or late: the client cannot know. */
export function losePatience(world: World, operation: Operation): void {
  world.draft.cause = operation.askedBy;
  world.draft.since = operation.askedAt;
  if (operation.search === 'queued') giveUp(world, operation);
  else repeatOrEnd(world, operation);
}

/** To read or to register once more does no harm, so that needs no retries. */
function repeatOrEnd(world: World, operation: Operation): void {
  const { way, registers, retries, attempts, asked, target } = operation;
  const client = clientOf(world.clients, operation.client);
  // CL-1: whoever stays silent or has stepped down is not asked first again: it may be cut off, or stand still.
  if (client.leader === asked) client.leader = 0;
  const mayRepeat = way !== null || registers || retries < dialFor(world.dials, client, 'retries');
  if (!mayRepeat || attempts >= MOST_ATTEMPTS) return end(world, operation, registers ? 'gaveUp' : 'unknown');
  // Whoever sends a read to one server wants to know what that server says.
  const server = way !== null && asked === target ? target : client.leader || anotherServer(world, client, asked);
  ask(world, registers ? operation : { ...operation, doubtful: true, retries: retries + 1 }, server, 'repeats');
}

/** The pause after a refusal is over. */
export function retry(world: World, operation: Operation): void {
  const client = clientOf(world.clients, operation.client);
  world.draft.cause = operation.askedBy;
  world.draft.since = operation.askedAt;
  ask(world, operation, client.leader || anotherServer(world, client, operation.asked), 'tries');
}

/** The patience with a request begins. */
export function awaitAnswer(world: World, { client, request }: Operation): void {
  const timeout = dialFor(world.dials, clientOf(world.clients, client), 'clientTimeout');
  push(world.queue, world.now + timeout, world.seq++, Due.clientTimeout, request, null);
}

/** Every pause after a refusal is over: under the manual clock none is made. */
export function retryNow(world: World): void {
  const { kind, data } = world.queue;
  const requests: RequestId[] = [];
  removeWhere(world.queue, (slot) => kind[slot] === Due.clientRetry && requests.push(data[slot]!) > 0);
  for (const request of requests.sort((a, b) => a - b)) {
    push(world.queue, world.now, world.seq++, Due.clientRetry, request, null);
  }
}

/** The operation that waits for an answer to `request`. */
export function openRequest(world: World, request: RequestId): Operation | undefined {
  return world.clients.open.find((operation) => operation.request === request);
}

/** The operation whose last request this was, long over when its answer comes; null when it was an earlier attempt's. */
function endedRequest(world: World, request: RequestId): Operation | null {
  const { items, length } = world.clients.closed;
  for (let i = length - 1; i >= 0; i--) if (items[i]!.request === request) return items[i]!;
  return null;
}

/** The user has made a copy of a request: from now on a refusal of one does not speak for the other. */
export function doubt(world: World, request: RequestId): void {
  const operation = openRequest(world, request);
  if (operation !== undefined) update(world, { ...operation, doubtful: true });
}

function ask(world: World, operation: Operation, server: ServerId, search: Search): void {
  const { clients } = world;
  const ready = numbered(clientOf(clients, operation.client), operation);
  const isQueued = mustQueue(clients, ready);
  const asking: Operation = {
    ...ready,
    attempts: operation.attempts + (isQueued ? 0 : 1),
    asked: server,
    search: isQueued ? 'queued' : search,
    request: clients.nextRequest++,
    askedAt: world.now,
    askedBy: world.events,
  };
  update(world, asking);
  world.draft.marks |= Mark.client;
  if (!isQueued) transmit(world, CLIENT, server, requestFor(world, asking));
  if (!world.manual) awaitAnswer(world, asking);
}

function tryElsewhere(world: World, operation: Operation, refusedBy: ServerId, hint: ServerId): void {
  const client = clientOf(world.clients, operation.client);
  client.leader = hint === refusedBy ? 0 : hint;
  if (operation.attempts >= MOST_ATTEMPTS) return giveUp(world, operation);
  if (client.leader !== 0) return ask(world, operation, client.leader, 'sentOn');
  if (world.manual) return ask(world, operation, anotherServer(world, client, refusedBy), 'tries');
  // A new number for the attempt to come, so that the patience with the refused one runs out unnoticed.
  const request = world.clients.nextRequest++;
  update(world, { ...operation, search: 'looks', request, askedAt: world.now, askedBy: world.events });
  push(world.queue, world.now + RETRY_PAUSE, world.seq++, Due.clientRetry, request, null);
}

const giveUp = (world: World, operation: Operation): void =>
  end(world, operation, operation.doubtful ? 'unknown' : 'gaveUp');

function end(world: World, operation: Operation, outcome: Outcome): void {
  const { clients } = world;
  const client = clientOf(clients, operation.client);
  world.draft.marks |= Mark.client;
  clients.open = clients.open.filter(({ id }) => id !== operation.id);
  const ended = { ...operation, outcome, returnedAt: world.now, returnedBy: world.events };
  clients.closed = append(clients.closed, ended);
  world.draft.operation = ended;
  if (client.busyWith !== operation.id) return;
  client.busyWith = 0;
  planWork(world, client, operation.invokedAt);
}

function update(world: World, operation: Operation): void {
  const { open } = world.clients;
  open[open.findLastIndex(({ id }) => id === operation.id)] = operation;
  world.draft.operation = operation;
}
