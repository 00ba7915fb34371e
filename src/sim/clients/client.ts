/**
 * A client outside the cluster: it asks the server it believes to lead, follows redirects, and tries others (CL-1). A write
 * that may have been taken is sent again only as often as its retries allow: without a session it could be executed twice
 * (§8). Where it cannot know, the outcome is *unknown*.
 */
import type { Command, Index, RequestId, ServerId } from '../../raft/core/types.ts';
import type { ClientResponse, Envelope } from '../state/envelope.ts';
import { transmit } from '../network/network.ts';
import { DueKind, enqueue, removeWhere } from '../state/event-queue.ts';
import { appendItem } from '../util/append-only-list.ts';
import { CLIENT, type EventId, EventMark, type Micros, NO_EVENT } from '../state/types.ts';
import type { World } from '../state/world.ts';
import { anotherServer, firstServer, needsLeader } from './server-selection.ts';
import type { SimOperation, OperationOutcome, PendingStep } from '../state/operation.ts';
import { mustQueue, withSequenceNum, requestFor } from './requests.ts';
import { type SimClient, clientOf, clientSetting } from '../state/clients.ts';
import type { ReadModeId } from '../settings/read-modes.ts';
import { isOpenLoop, nextWorkloadCommand, scheduleNextOperation } from './workload.ts';

/** Pause before another server is tried where nobody named a leader: an election takes about that long. */
const RETRY_PAUSE: Micros = 50_000;
/** After so many requests for one operation the client gives up. */
export const MAX_ATTEMPTS = 20;

/** `target` is a server, or 0 for the client's own choice: that one may be down by now. `way`: null for a write. */
export function invokeOperation(
  world: World,
  client: SimClient,
  command: Command,
  target: ServerId,
  way: ReadModeId | null,
): void {
  const operation: SimOperation = {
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
  sendRequest(world, operation, target || firstServer(world, client, way), 'asks');
}

/** Its next operation is due that nobody has asked for by hand. */
export function startWorkloadOperation(world: World, client: SimClient): void {
  const command = nextWorkloadCommand(world, client);
  world.draft.cause = client.worksSince;
  if (!isOpenLoop(world, client)) client.busyWith = world.clients.nextOperation;
  invokeOperation(world, client, command, 0, command['op'] === 'get' ? world.clients.reads : null);
  scheduleNextOperation(world, client, world.now);
}

/** An answer has arrived. One to a request that is no longer waited for changes nothing. */
export function receiveResponse(world: World, { body, from, sentBy }: Envelope): void {
  if (body.type !== 'ClientAnswer') return;
  const operation = findOpenOperation(world, body.request);
  if (operation === undefined) {
    world.draft.operation = endedRequest(world, body.request);
    return;
  }
  switch (body.answer.status) {
    case 'applied':
    case 'read':
      return handleResult(world, operation, body, body.answer.index, sentBy);
    case 'unknown':
      return retryOrFinish(world, operation);
    case 'notLeader':
      return tryAnotherServer(world, operation, from, body.answer.leaderId);
  }
}

function handleResult(
  world: World,
  operation: SimOperation,
  body: ClientResponse,
  index: Index,
  answeredBy: EventId,
): void {
  const client = clientOf(world.clients, operation.client);
  const { result, remark = '' } = body;
  if (needsLeader(operation.way)) client.leader = operation.asked;
  client.seen = Math.max(client.seen, index);
  if (operation.registers) beginSession(world, client, operation, index);
  else if (remark === 'expired') loseSession(world, client, operation);
  else end(world, { ...operation, result, remark, index, answeredBy }, 'done');
}

/** CL-2: the write that asked for the session sets out, and so do those that were queued behind it. */
function beginSession(world: World, client: SimClient, operation: SimOperation, clientId: Index): void {
  client.clientId = clientId;
  sendRequest(world, operation, operation.asked, 'asks');
  const first = world.draft.operation;
  const queued = world.clients.open.filter((other) => other.client === client.id && other.search === 'queued');
  for (const other of queued) sendRequest(world, other, other.target || operation.asked, 'asks');
  world.draft.operation = first;
}

/** CL-4: this request was not executed. If an earlier one may have been, a new session would not know of it. */
function loseSession(world: World, client: SimClient, operation: SimOperation): void {
  if (client.clientId === operation.clientId) {
    client.clientId = 0;
    client.sequenceNum = 0;
  }
  if (operation.doubtful || operation.attempts >= MAX_ATTEMPTS) giveUp(world, { ...operation, remark: 'expired' });
  else sendRequest(world, { ...operation, registers: true, clientId: 0, sequenceNum: 0 }, operation.asked, 'asks');
}

/** The server asked is down: like a refused connection, this is known at once and certain. */
export function connectionRefused(world: World, envelope: Envelope): void {
  const { body, to } = envelope;
  const operation = body.type === 'ClientRequest' ? findOpenOperation(world, body.request) : undefined;
  if (operation !== undefined) tryAnotherServer(world, operation, to, 0);
}

/** The answer has taken too long. The request or the answer may be lost, or late: the client cannot know. */
export function timeOutRequest(world: World, operation: SimOperation): void {
  world.draft.cause = operation.askedBy;
  world.draft.since = operation.askedAt;
  if (operation.search === 'queued') giveUp(world, operation);
  else retryOrFinish(world, operation);
}

/** To read or to register once more does no harm, so that needs no retries. */
function retryOrFinish(world: World, operation: SimOperation): void {
  const { way, registers, retries, attempts, asked, target } = operation;
  const client = clientOf(world.clients, operation.client);
  // CL-1: whoever stays silent or has stepped down is not asked first again: it may be cut off, or stand still.
  if (client.leader === asked) client.leader = 0;
  const mayRepeat = way !== null || registers || retries < clientSetting(world.dials, client, 'retries');
  if (!mayRepeat || attempts >= MAX_ATTEMPTS) return end(world, operation, registers ? 'gaveUp' : 'unknown');
  // Whoever sends a read to one server wants to know what that server says.
  const server = way !== null && asked === target ? target : client.leader || anotherServer(world, client, asked);
  sendRequest(world, registers ? operation : { ...operation, doubtful: true, retries: retries + 1 }, server, 'repeats');
}

/** The pause after a refusal is over. */
export function retryOperation(world: World, operation: SimOperation): void {
  const client = clientOf(world.clients, operation.client);
  world.draft.cause = operation.askedBy;
  world.draft.since = operation.askedAt;
  sendRequest(world, operation, client.leader || anotherServer(world, client, operation.asked), 'tries');
}

/** The patience with a request begins. */
export function startRequestTimer(world: World, { client, request }: SimOperation): void {
  const timeout = clientSetting(world.dials, clientOf(world.clients, client), 'clientTimeout');
  enqueue(world.queue, world.now + timeout, world.seq++, DueKind.clientTimeout, request, null);
}

/** Every pause after a refusal is over: under the manual clock none is made. */
export function retryAllNow(world: World): void {
  const { kind, data } = world.queue;
  const requests: RequestId[] = [];
  removeWhere(world.queue, (slot) => kind[slot] === DueKind.clientRetry && requests.push(data[slot]!) > 0);
  for (const request of requests.sort((a, b) => a - b)) {
    enqueue(world.queue, world.now, world.seq++, DueKind.clientRetry, request, null);
  }
}

/** The operation that waits for an answer to `request`. */
export function findOpenOperation(world: World, request: RequestId): SimOperation | undefined {
  return world.clients.open.find((operation) => operation.request === request);
}

/** The operation whose last request this was, long over when its answer comes; null when it was an earlier attempt's. */
function endedRequest(world: World, request: RequestId): SimOperation | null {
  const { items, length } = world.clients.closed;
  for (let i = length - 1; i >= 0; i--) if (items[i]!.request === request) return items[i]!;
  return null;
}

/** The user has made a copy of a request: from now on a refusal of one does not speak for the other. */
export function markDuplicated(world: World, request: RequestId): void {
  const operation = findOpenOperation(world, request);
  if (operation !== undefined) update(world, { ...operation, doubtful: true });
}

function sendRequest(world: World, operation: SimOperation, server: ServerId, search: PendingStep): void {
  const { clients } = world;
  const ready = withSequenceNum(clientOf(clients, operation.client), operation);
  const isQueued = mustQueue(clients, ready);
  const asking: SimOperation = {
    ...ready,
    attempts: operation.attempts + (isQueued ? 0 : 1),
    asked: server,
    search: isQueued ? 'queued' : search,
    request: clients.nextRequest++,
    askedAt: world.now,
    askedBy: world.events,
  };
  update(world, asking);
  world.draft.marks |= EventMark.client;
  if (!isQueued) transmit(world, CLIENT, server, requestFor(world, asking));
  if (!world.manual) startRequestTimer(world, asking);
}

function tryAnotherServer(world: World, operation: SimOperation, refusedBy: ServerId, hint: ServerId): void {
  const client = clientOf(world.clients, operation.client);
  client.leader = hint === refusedBy ? 0 : hint;
  if (operation.attempts >= MAX_ATTEMPTS) return giveUp(world, operation);
  if (client.leader !== 0) return sendRequest(world, operation, client.leader, 'sentOn');
  if (world.manual) return sendRequest(world, operation, anotherServer(world, client, refusedBy), 'tries');
  // A new number for the attempt to come, so that the patience with the refused one runs out unnoticed.
  const request = world.clients.nextRequest++;
  update(world, { ...operation, search: 'looks', request, askedAt: world.now, askedBy: world.events });
  enqueue(world.queue, world.now + RETRY_PAUSE, world.seq++, DueKind.clientRetry, request, null);
}

const giveUp = (world: World, operation: SimOperation): void =>
  end(world, operation, operation.doubtful ? 'unknown' : 'gaveUp');

function end(world: World, operation: SimOperation, outcome: OperationOutcome): void {
  const { clients } = world;
  const client = clientOf(clients, operation.client);
  world.draft.marks |= EventMark.client;
  clients.open = clients.open.filter(({ id }) => id !== operation.id);
  const ended = { ...operation, outcome, returnedAt: world.now, returnedBy: world.events };
  clients.closed = appendItem(clients.closed, ended);
  world.draft.operation = ended;
  if (client.busyWith !== operation.id) return;
  client.busyWith = 0;
  scheduleNextOperation(world, client, operation.invokedAt);
}

function update(world: World, operation: SimOperation): void {
  const { open } = world.clients;
  open[open.findLastIndex(({ id }) => id === operation.id)] = operation;
  world.draft.operation = operation;
}
