/** The segments of events that were looked at last, whole; any other can be made again. */
import type { SimEvent } from '../../sim/state/types.ts';

/** By number of the segment; the one that was wanted last comes last. */
export type SegmentCache = Map<number, readonly SimEvent[]>;

const MAX_SEGMENTS = 12;

export function createSegmentCache(): SegmentCache {
  return new Map();
}

export function cacheSegment(cache: SegmentCache, number: number, events: readonly SimEvent[]): void {
  cache.delete(number);
  cache.set(number, events);
  if (cache.size > MAX_SEGMENTS) for (const oldest of cache.keys()) return void cache.delete(oldest);
}

export function cachedSegment(cache: SegmentCache, number: number): readonly SimEvent[] | undefined {
  const events = cache.get(number);
  if (events !== undefined) cacheSegment(cache, number, events);
  return events;
}
