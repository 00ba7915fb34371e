/**
 * A simulated client. It sends each request to the server that it believes is the leader, follows redirects, and
 * otherwise tries other servers (CL-1). A write that may have been accepted is resent only up to the retry limit,
 * because without a session it could be executed twice (§8). If the client can't tell what happened, the outcome is
 * `unknown`.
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

/** The wait before trying another server when a reply names no leader. An election takes about this long. */
const RETRY_PAUSE: Micros = 50_000;
/** The client gives up after this many requests for one operation. */
export const MAX_ATTEMPTS = 20;

/** Starts an operation. If `target` is 0, the client picks a server, which may be down. `mode` is null for a write. */
export function invokeOperation(
  world: World,
  client: SimClient,
  command: Command,
  target: ServerId,
  mode: ReadModeId | null,
): void {
  // `asked`, `askedAt` and `askedBy` are the server, time and event of the last request, and `search` is the current
  // step. `doubtful` means that an earlier request may have been executed. `registers` means that the operation needs a
  // session first.
  const operation: SimOperation = {
    id: world.clients.nextOperation++,
    client: client.id,
    command,
    way: mode,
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
    registers: mode === null && world.options.sessions === true,
    clientId: 0,
    sequenceNum: 0,
  };
  world.clients.open.push(operation);
  sendRequest(world, operation, target || firstServer(world, client, mode), 'asks');
}

/** Starts the client's next automatic operation, as set by its read and write rates. */
export function startWorkloadOperation(world: World, client: SimClient): void {
  const command = nextWorkloadCommand(world, client);
  // The cause is the event that started the client's automatic operations.
  world.draft.cause = client.worksSince;
  if (!isOpenLoop(world, client)) client.busyWith = world.clients.nextOperation;
  invokeOperation(world, client, command, 0, command['op'] === 'get' ? world.clients.reads : null);
  scheduleNextOperation(world, client, world.now);
}

/** Handles a response. A response to a request that the client no longer waits for has no effect. */
export function receiveResponse(world: World, { body, from, sentBy }: Envelope): void {
  if (body.type !== 'ClientAnswer') return;
  const operation = findOpenOperation(world, body.request);
  if (operation === undefined) {
    world.draft.operation = findEndedOperation(world, body.request);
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
  // Monotonic reads need the highest index that the client has seen (RI-6).
  client.seen = Math.max(client.seen, index);
  if (operation.registers) beginSession(world, client, operation, index);
  else if (remark === 'expired') loseSession(world, client, operation);
  else finishOperation(world, { ...operation, result, remark, index, answeredBy }, 'done');
}

/** Stores the new session (CL-2), then sends the write that requested it and the writes that were queued after it. */
function beginSession(world: World, client: SimClient, operation: SimOperation, clientId: Index): void {
  client.clientId = clientId;
  sendRequest(world, operation, operation.asked, 'asks');
  const registeringOperation = world.draft.operation;
  const queuedOperations = world.clients.open.filter(
    (other) => other.client === client.id && other.search === 'queued',
  );
  for (const other of queuedOperations) sendRequest(world, other, other.target || operation.asked, 'asks');
  world.draft.operation = registeringOperation;
}

/**
 * Handles an expired session (CL-4). The write is retried in a new session only if no earlier attempt can have been
 * executed, because a new session couldn't detect the duplicate.
 */
function loseSession(world: World, client: SimClient, operation: SimOperation): void {
  if (client.clientId === operation.clientId) {
    client.clientId = 0;
    client.sequenceNum = 0;
  }
  if (operation.doubtful || operation.attempts >= MAX_ATTEMPTS) giveUp(world, { ...operation, remark: 'expired' });
  else sendRequest(world, { ...operation, registers: true, clientId: 0, sequenceNum: 0 }, operation.asked, 'asks');
}

/**
 * Handles a request to a server that is down. As with a failed TCP connection, the client knows that it was not
 * executed.
 */
export function connectionRefused(world: World, envelope: Envelope): void {
  const { body, to } = envelope;
  const operation = body.type === 'ClientRequest' ? findOpenOperation(world, body.request) : undefined;
  if (operation !== undefined) tryAnotherServer(world, operation, to, 0);
}

/** Handles a client timeout. The client can't tell whether the request or the response was lost or is only late. */
export function timeOutRequest(world: World, operation: SimOperation): void {
  world.draft.cause = operation.askedBy;
  // The event records when the wait began.
  world.draft.since = operation.askedAt;
  if (operation.search === 'queued') giveUp(world, operation);
  else retryOrFinish(world, operation);
}

/**
 * Retries after an unknown outcome if allowed. Reads and registrations are safe to repeat, so the retry limit doesn't
 * apply to them.
 */
function retryOrFinish(world: World, operation: SimOperation): void {
  const { way: readMode, registers, retries, attempts, asked: contactedServer, target } = operation;
  const client = clientOf(world.clients, operation.client);
  // Forget a leader that didn't respond or has stepped down, because it may be isolated or paused (CL-1).
  if (client.leader === contactedServer) client.leader = 0;
  const mayRepeat = readMode !== null || registers || retries < clientSetting(world.dials, client, 'retries');
  if (!mayRepeat || attempts >= MAX_ATTEMPTS)
    return finishOperation(world, operation, registers ? 'gaveUp' : 'unknown');
  // A read that the user sent to a specific server is retried at that server.
  const server =
    readMode !== null && contactedServer === target
      ? target
      : client.leader || anotherServer(world, client, contactedServer);
  sendRequest(world, registers ? operation : { ...operation, doubtful: true, retries: retries + 1 }, server, 'repeats');
}

/** Tries another server once `RETRY_PAUSE` has passed. */
export function retryOperation(world: World, operation: SimOperation): void {
  const client = clientOf(world.clients, operation.client);
  world.draft.cause = operation.askedBy;
  world.draft.since = operation.askedAt;
  sendRequest(world, operation, client.leader || anotherServer(world, client, operation.asked), 'tries');
}

export function startRequestTimer(world: World, { client, request }: SimOperation): void {
  const timeout = clientSetting(world.dials, clientOf(world.clients, client), 'clientTimeout');
  enqueue(world.queue, world.now + timeout, world.seq++, DueKind.clientTimeout, request, null);
}

/** Makes all waiting retries due now, because clients don't wait between attempts under the manual clock. */
export function retryAllNow(world: World): void {
  const { kind, data } = world.queue;
  const requests: RequestId[] = [];
  removeWhere(world.queue, (slot) => kind[slot] === DueKind.clientRetry && requests.push(data[slot]!) > 0);
  for (const request of requests.sort((a, b) => a - b)) {
    enqueue(world.queue, world.now, world.seq++, DueKind.clientRetry, request, null);
  }
}

/** Returns the operation that is waiting for the response to `request`. */
export function findOpenOperation(world: World, request: RequestId): SimOperation | undefined {
  return world.clients.open.find((operation) => operation.request === request);
}

/** Returns the finished operation whose last request was `request`, or null if `request` was an earlier attempt. */
function findEndedOperation(world: World, request: RequestId): SimOperation | null {
  const { items, length } = world.clients.closed;
  for (let i = length - 1; i >= 0; i--) if (items[i]!.request === request) return items[i]!;
  return null;
}

/**
 * Records that the user duplicated a request. A rejection of one copy no longer proves that the write was not executed.
 */
export function markDuplicated(world: World, request: RequestId): void {
  const operation = findOpenOperation(world, request);
  if (operation !== undefined) updateOperation(world, { ...operation, doubtful: true });
}

function sendRequest(world: World, operation: SimOperation, server: ServerId, step: PendingStep): void {
  const { clients } = world;
  const numberedOperation = withSequenceNum(clientOf(clients, operation.client), operation);
  const isQueued = mustQueue(clients, numberedOperation);
  const sentOperation: SimOperation = {
    ...numberedOperation,
    attempts: operation.attempts + (isQueued ? 0 : 1),
    asked: server,
    search: isQueued ? 'queued' : step,
    request: clients.nextRequest++,
    askedAt: world.now,
    askedBy: world.events,
  };
  updateOperation(world, sentOperation);
  world.draft.marks |= EventMark.client;
  if (!isQueued) transmit(world, CLIENT, server, requestFor(world, sentOperation));
  if (!world.manual) startRequestTimer(world, sentOperation);
}

function tryAnotherServer(world: World, operation: SimOperation, rejectedBy: ServerId, leaderHint: ServerId): void {
  const client = clientOf(world.clients, operation.client);
  client.leader = leaderHint === rejectedBy ? 0 : leaderHint;
  if (operation.attempts >= MAX_ATTEMPTS) return giveUp(world, operation);
  // `sentOn` follows a redirect, `tries` picks another server, and `looks` waits before doing so.
  if (client.leader !== 0) return sendRequest(world, operation, client.leader, 'sentOn');
  if (world.manual) return sendRequest(world, operation, anotherServer(world, client, rejectedBy), 'tries');
  // Use a new request id, so that the timeout of the rejected request is ignored.
  const request = world.clients.nextRequest++;
  updateOperation(world, { ...operation, search: 'looks', request, askedAt: world.now, askedBy: world.events });
  enqueue(world.queue, world.now + RETRY_PAUSE, world.seq++, DueKind.clientRetry, request, null);
}

const giveUp = (world: World, operation: SimOperation): void =>
  finishOperation(world, operation, operation.doubtful ? 'unknown' : 'gaveUp');

function finishOperation(world: World, operation: SimOperation, outcome: OperationOutcome): void {
  const { clients } = world;
  const client = clientOf(clients, operation.client);
  world.draft.marks |= EventMark.client;
  clients.open = clients.open.filter(({ id }) => id !== operation.id);
  const endedOperation = { ...operation, outcome, returnedAt: world.now, returnedBy: world.events };
  clients.closed = appendItem(clients.closed, endedOperation);
  world.draft.operation = endedOperation;
  if (client.busyWith !== operation.id) return;
  client.busyWith = 0;
  scheduleNextOperation(world, client, operation.invokedAt);
}

function updateOperation(world: World, operation: SimOperation): void {
  const { open } = world.clients;
  open[open.findLastIndex(({ id }) => id === operation.id)] = operation;
  world.draft.operation = operation;
}
