/**
 * Where a leader's commitIndex grew, as numbers: a run of hours commits hundreds of thousands of times. Followers learn
 * of it soon and need no list.
 */
import type { Index, ServerId } from '../../raft/core/types.ts';
import type { EventId, Micros } from '../../sim/state/types.ts';
import { sampleEvenly, partitionPoint } from '../../sim/util/binary-search.ts';

/** A leader advanced its commitIndex to `index`. */
export interface TimelineCommit {
  readonly at: Micros;
  readonly event: EventId;
  readonly server: ServerId;
  /** 1-based, as in the log. */
  readonly index: Index;
}

/** In the order of events; the first `length` places are used. */
export interface CommitRecord {
  length: number;
  at: Float64Array;
  events: Int32Array;
  servers: Uint8Array;
  indexes: Int32Array;
}

const INITIAL_CAPACITY = 64;
/** 17 bytes each; of more than this the older half goes. */
const MAX_COMMITS = 1 << 20;

export const createCommitRecord = (): CommitRecord => withCapacity(INITIAL_CAPACITY);

const withCapacity = (room: number): CommitRecord => ({
  length: 0,
  at: new Float64Array(room),
  events: new Int32Array(room),
  servers: new Uint8Array(room),
  indexes: new Int32Array(room),
});

export function addCommit(record: CommitRecord, { at, event, server, index }: TimelineCommit): void {
  const { length } = record;
  if (length === MAX_COMMITS) Object.assign(record, copyRange(record, MAX_COMMITS >> 1, MAX_COMMITS, MAX_COMMITS));
  else if (length === record.at.length) Object.assign(record, copyRange(record, 0, length, 2 * length));
  const place = record.length++;
  record.at[place] = at;
  record.events[place] = event;
  record.servers[place] = server;
  record.indexes[place] = index;
}

/** What was recorded before the event `id`. */
export function forkCommits(record: CommitRecord, id: EventId): CommitRecord {
  const length = partitionPoint(0, record.length, (place) => record.events[place]! < id);
  return copyRange(record, 0, length, Math.max(INITIAL_CAPACITY, length));
}

/** From `from` to `to`, of more than `most` about as many, evenly in time: each tells how far it went by then. */
export function commitsBetween(record: CommitRecord, from: Micros, to: Micros, most: number): TimelineCommit[] {
  return sampleEvenly((place) => record.at[place]!, record.length, from, to, most).map((place) => ({
    at: record.at[place]!,
    event: record.events[place]!,
    server: record.servers[place]!,
    index: record.indexes[place]!,
  }));
}

function copyRange(record: CommitRecord, from: number, to: number, room: number): CommitRecord {
  const copy = withCapacity(room);
  copy.at.set(record.at.subarray(from, to));
  copy.events.set(record.events.subarray(from, to));
  copy.servers.set(record.servers.subarray(from, to));
  copy.indexes.set(record.indexes.subarray(from, to));
  copy.length = to - from;
  return copy;
}
