/** Maps the instants of a timeline picture to positions, either in proportion to time or by the order of events. */
import { bisector } from 'd3';
import type { Micros } from '../../../../sim/state/types.ts';
import type { Instant } from '../../../../workers/simulation/scene/timeline-types.ts';

/** Returns a position, where 0 is the first instant and 1 the last. */
export type InstantScale = (instant: Instant) => number;

/** An instant that gets a position of its own. A `weight` of 1 leaves room for a large symbol. */
export interface Stop extends Instant {
  readonly weight: number;
}

/** Returns the instant after all events at a time. */
export const instantAt = (at: Micros): Instant => ({ at, event: Number.MAX_SAFE_INTEGER });

export function timeScale(from: Micros, to: Micros): InstantScale {
  return ({ at }) => (at - from) / (to - from);
}

const compareInstants = (a: Instant, b: Instant): number => a.at - b.at || a.event - b.event;
const byInstant = bisector<Instant, Instant>(compareInstants);

/** Spaces the stops by their weights. Any other instant lies between its neighbors, or at the first or last stop. */
export function eventScale(allStops: readonly Stop[]): InstantScale {
  const stops = allStops
    .toSorted((a, b) => compareInstants(a, b) || b.weight - a.weight)
    .filter((stop, i, sorted) => i === 0 || compareInstants(sorted[i - 1]!, stop) !== 0);
  let total = 0;
  const positions = stops.map(({ weight }, i) => (total += i === 0 ? 0 : (stops[i - 1]!.weight + weight) / 2));
  return (instant) => {
    const next = byInstant.left(stops, instant);
    if (next === 0 || next === stops.length) return Math.min(next, 1);
    const isStop = compareInstants(stops[next]!, instant) === 0;
    return (isStop ? positions[next]! : (positions[next - 1]! + positions[next]!) / 2) / total;
  };
}
