/**
 * The queue of scheduled events, ordered by time and then by sequence number. It is a binary heap of slot numbers, with
 * one array per field. The heap array is a permutation of all slots: the first `size` are in use, and the rest are
 * free.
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

export interface EventQueue {
  size: number;
  heap: Int32Array;
  /** The time of the slot at each heap position, cached so that most comparisons avoid an indirection. */
  heapTimes: Float64Array;
  time: Float64Array;
  seq: Float64Array;
  kind: Uint8Array;
  data: Int32Array;
  envelope: (Envelope | null)[];
}

export function createQueue(capacity = 64): EventQueue {
  return {
    size: 0,
    heap: Int32Array.from({ length: capacity }, (_, slot) => slot),
    heapTimes: new Float64Array(capacity),
    time: new Float64Array(capacity),
    seq: new Float64Array(capacity),
    kind: new Uint8Array(capacity),
    data: new Int32Array(capacity),
    envelope: new Array<Envelope | null>(capacity).fill(null),
  };
}

/**
 * Returns a compact copy, because a checkpoint may be kept for hours. Entries keep their order but not their slot
 * numbers.
 */
export function forkQueue(queue: EventQueue): EventQueue {
  const { size, heap } = queue;
  let capacity = 16;
  while (capacity <= size) capacity *= 2;
  const copy = createQueue(capacity);
  copy.size = size;
  for (let i = 0; i < size; i++) {
    const slot = heap[i]!;
    copy.heapTimes[i] = queue.heapTimes[i]!;
    copy.time[i] = queue.time[slot]!;
    copy.seq[i] = queue.seq[slot]!;
    copy.kind[i] = queue.kind[slot]!;
    copy.data[i] = queue.data[slot]!;
    copy.envelope[i] = queue.envelope[slot]!;
  }
  return copy;
}

export function enqueue(
  queue: EventQueue,
  time: Micros,
  seq: number,
  kind: ScheduledKind,
  data: number,
  envelope: Envelope | null,
): void {
  if (queue.size === queue.heap.length) grow(queue);
  const slot = queue.heap[queue.size]!;
  queue.time[slot] = time;
  queue.seq[slot] = seq;
  queue.kind[slot] = kind;
  queue.data[slot] = data;
  queue.envelope[slot] = envelope;
  siftUp(queue, queue.size++, slot);
}

/** Returns the slot that is due first. The queue must not be empty. */
export function firstSlot(queue: EventQueue): number {
  return queue.heap[0]!;
}

/** Removes the first slot. Read its fields before calling this. */
export function dequeue(queue: EventQueue): void {
  const { heap } = queue;
  const removedSlot = heap[0]!;
  const lastSlot = heap[--queue.size]!;
  heap[queue.size] = removedSlot;
  queue.envelope[removedSlot] = null;
  if (queue.size > 0) siftDown(queue, 0, lastSlot);
}

/**
 * Removes every slot that `matches`, visiting them in no particular order. Takes linear time, so avoid it in the hot
 * path.
 */
export function removeWhere(queue: EventQueue, matches: (slot: number) => boolean): void {
  const { heap } = queue;
  let keptCount = 0;
  for (let i = 0; i < queue.size; i++) {
    const slot = heap[i]!;
    if (matches(slot)) {
      queue.envelope[slot] = null;
      continue;
    }
    heap[i] = heap[keptCount]!;
    heap[keptCount++] = slot;
  }
  queue.size = keptCount;
  for (let i = 0; i < keptCount; i++) queue.heapTimes[i] = queue.time[heap[i]!]!;
  for (let i = (keptCount >> 1) - 1; i >= 0; i--) siftDown(queue, i, heap[i]!);
}

function siftUp(queue: EventQueue, startPosition: number, slot: number): void {
  const { heap, heapTimes, time, seq } = queue;
  const key = time[slot]!;
  let position = startPosition;
  while (position > 0) {
    const parent = (position - 1) >> 1;
    const parentKey = heapTimes[parent]!;
    if (parentKey < key || (parentKey === key && seq[heap[parent]!]! < seq[slot]!)) break;
    heap[position] = heap[parent]!;
    heapTimes[position] = parentKey;
    position = parent;
  }
  heap[position] = slot;
  heapTimes[position] = key;
}

function siftDown(queue: EventQueue, startPosition: number, slot: number): void {
  const { heap, heapTimes, time, seq, size } = queue;
  const key = time[slot]!;
  let position = startPosition;
  for (;;) {
    let child = 2 * position + 1;
    if (child >= size) break;
    let childKey = heapTimes[child]!;
    if (child + 1 < size) {
      const rightKey = heapTimes[child + 1]!;
      if (rightKey < childKey || (rightKey === childKey && seq[heap[child + 1]!]! < seq[heap[child]!]!)) {
        child++;
        childKey = rightKey;
      }
    }
    if (key < childKey || (key === childKey && seq[slot]! < seq[heap[child]!]!)) break;
    heap[position] = heap[child]!;
    heapTimes[position] = childKey;
    position = child;
  }
  heap[position] = slot;
  heapTimes[position] = key;
}

function grow(queue: EventQueue): void {
  const largerQueue = createQueue(queue.heap.length * 2);
  largerQueue.heap.set(queue.heap);
  largerQueue.heapTimes.set(queue.heapTimes);
  largerQueue.time.set(queue.time);
  largerQueue.seq.set(queue.seq);
  largerQueue.kind.set(queue.kind);
  largerQueue.data.set(queue.data);
  queue.envelope.forEach((envelope, slot) => (largerQueue.envelope[slot] = envelope));
  queue.heap = largerQueue.heap;
  queue.heapTimes = largerQueue.heapTimes;
  queue.time = largerQueue.time;
  queue.seq = largerQueue.seq;
  queue.kind = largerQueue.kind;
  queue.data = largerQueue.data;
  queue.envelope = largerQueue.envelope;
}
