/**
 * The queue of scheduled events, ordered by time and then by sequence number. It is a pairing heap, in which timers that
 * are due much later settle at the bottom and add almost nothing to the cost of the messages that pass them.
 */
import type { Envelope } from './envelope.ts';
import type { Micros } from './types.ts';

export const ScheduledKind = {
  /** A message arrives or is lost. `data` is `FROM_INBOX` if it had already arrived at a paused server. */
  message: 0,
  /** A server starts for the first time. `data` is the server. */
  boot: 1,
  /** An election or heartbeat timer expires. `data` is the server. */
  electionTimer: 2,
  heartbeatTimer: 3,
  /** A disk finishes its oldest write. `data` is the server. */
  diskWrite: 4,
  /** A resumed server learns of a write that finished while it was paused. `data` is the server. */
  writeNotification: 5,
  /** A message is lost on a cut link. `data` is the event that caused the loss. */
  lossOnCutLink: 6,
  /** A client request times out. `data` is the request. */
  clientTimeout: 7,
  /** A client tries another server. `data` is the request. */
  clientRetry: 8,
  /** The minimum election timeout expires. `data` is the server. */
  minElectionTimer: 9,
  /** A client starts its next automatic operation. `data` is the client. */
  workloadOperation: 10,
} as const;
export type ScheduledKind = (typeof ScheduledKind)[keyof typeof ScheduledKind];

/** Marks a message that has already left the network. */
export const FROM_INBOX = 1;

export interface QueueEntry {
  readonly time: Micros;
  readonly seq: number;
  readonly kind: ScheduledKind;
  /** Depending on `kind`, the id of a server, client, request or event. */
  readonly data: number;
  readonly envelope: Envelope | null;
  /** The entry's children in the heap form a linked list. None of them is due before the entry. */
  firstChild: QueueEntry | null;
  nextSibling: QueueEntry | null;
}

export interface EventQueue {
  /** The entry that is due first, or null if the queue is empty. */
  first: QueueEntry | null;
}

export function createQueue(): EventQueue {
  return { first: null };
}

export function forkQueue(queue: EventQueue): EventQueue {
  return queueOf(queuedEntries(queue));
}

export function enqueue(
  queue: EventQueue,
  time: Micros,
  seq: number,
  kind: ScheduledKind,
  data: number,
  envelope: Envelope | null,
): void {
  const entry: QueueEntry = { time, seq, kind, data, envelope, firstChild: null, nextSibling: null };
  const { first } = queue;
  if (first === null || merge(first, entry) === entry) queue.first = entry;
}

/** Removes the first entry. The queue must not be empty. */
export function dequeue(queue: EventQueue): void {
  const removedEntry = queue.first!;
  queue.first = mergeSiblings(removedEntry.firstChild);
  // Otherwise, a removed entry in the garbage collector's old generation would keep its successors alive.
  removedEntry.firstChild = null;
}

/** Returns all entries in no particular order. */
export function queuedEntries({ first }: EventQueue): QueueEntry[] {
  const entries = first === null ? [] : [first];
  for (const { firstChild } of entries) {
    for (let child = firstChild; child !== null; child = child.nextSibling) entries.push(child);
  }
  return entries;
}

/** Removes every entry that `matches`. Takes linear time, so avoid it in the hot path. */
export function removeWhere(queue: EventQueue, matches: (entry: QueueEntry) => boolean): void {
  queue.first = queueOf(queuedEntries(queue).filter((entry) => !matches(entry))).first;
}

function queueOf(entries: readonly QueueEntry[]): EventQueue {
  const queue = createQueue();
  for (const { time, seq, kind, data, envelope } of entries) enqueue(queue, time, seq, kind, data, envelope);
  return queue;
}

/** Makes the later of two entries a child of the earlier one, and returns the earlier one. */
function merge(a: QueueEntry, b: QueueEntry): QueueEntry {
  const isAFirst = a.time < b.time || (a.time === b.time && a.seq < b.seq);
  const parent = isAFirst ? a : b;
  const child = isAFirst ? b : a;
  child.nextSibling = parent.firstChild;
  parent.firstChild = child;
  return parent;
}

/** Merges a list of siblings into one heap: first in pairs, and then those pairs from the last to the first. */
function mergeSiblings(firstSibling: QueueEntry | null): QueueEntry | null {
  let pairs: QueueEntry | null = null;
  let rest = firstSibling;
  while (rest !== null && rest.nextSibling !== null) {
    const left = rest;
    const right = rest.nextSibling;
    rest = right.nextSibling;
    const pair = merge(left, right);
    pair.nextSibling = pairs;
    pairs = pair;
  }
  let root = rest;
  while (pairs !== null) {
    const pair: QueueEntry = pairs;
    pairs = pair.nextSibling;
    pair.nextSibling = null;
    root = root === null ? pair : merge(root, pair);
  }
  return root;
}
