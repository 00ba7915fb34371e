/**
 * The queue of scheduled events, ordered by time and then by sequence number. It is a pairing heap in which a new
 * entry moves down to its sorted position, up to a maximum depth. A short queue therefore stays a sorted chain, from
 * which the first entry is removed without any comparison, and a long queue still takes logarithmic time.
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

/** The `data` of a message that has already arrived, and has waited in the inbox of a paused server. */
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

/** Five servers rarely have more entries than this. In a large cluster, it limits the cost of an insertion. */
const MAX_INSERTION_DEPTH = 24;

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
  if (first !== null && isBefore(first, entry)) insertBelow(first, entry);
  else {
    entry.firstChild = first;
    queue.first = entry;
  }
}

/** Inserts the entry at its place in the chain of first children, or at depth `MAX_INSERTION_DEPTH` at the most. */
function insertBelow(root: QueueEntry, entry: QueueEntry): void {
  let parent = root;
  let child = root.firstChild;
  for (let depth = 1; child !== null && isBefore(child, entry); depth++) {
    if (depth === MAX_INSERTION_DEPTH) {
      entry.nextSibling = child.nextSibling;
      child.nextSibling = entry;
      return;
    }
    parent = child;
    child = child.firstChild;
  }
  parent.firstChild = entry;
  if (child === null) return;
  entry.firstChild = child;
  entry.nextSibling = child.nextSibling;
  child.nextSibling = null;
}

/** Removes the first entry. The queue must not be empty. */
export function dequeue(queue: EventQueue): void {
  const removedEntry = queue.first!;
  const { firstChild } = removedEntry;
  queue.first = firstChild === null || firstChild.nextSibling === null ? firstChild : mergeSiblings(firstChild);
  // Otherwise, a removed entry in the garbage collector's old generation would keep its successors alive.
  removedEntry.firstChild = null;
}

/** Returns all entries, each before its children but otherwise in no particular order. */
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
  // Later entries tend to be at the end of the list, and inserting them first is the cheapest order.
  for (const { time, seq, kind, data, envelope } of entries.toReversed())
    enqueue(queue, time, seq, kind, data, envelope);
  return queue;
}

function isBefore(a: QueueEntry, b: QueueEntry): boolean {
  return a.time < b.time || (a.time === b.time && a.seq < b.seq);
}

/** Makes the later of two entries a child of the earlier one, and returns the earlier one. */
function merge(a: QueueEntry, b: QueueEntry): QueueEntry {
  const isAFirst = isBefore(a, b);
  const parent = isAFirst ? a : b;
  const child = isAFirst ? b : a;
  child.nextSibling = parent.firstChild;
  parent.firstChild = child;
  return parent;
}

/** Merges a list of siblings into one heap: first in pairs, and then those pairs from the last to the first. */
function mergeSiblings(firstSibling: QueueEntry): QueueEntry | null {
  let pairs: QueueEntry | null = null;
  let rest: QueueEntry | null = firstSibling;
  while (rest !== null && rest.nextSibling !== null) {
    const left: QueueEntry = rest;
    const right: QueueEntry = rest.nextSibling;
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

/** Code that remembers a queue entry's sequence number stores this value when nothing is scheduled. */
export const NOT_QUEUED = -1;
