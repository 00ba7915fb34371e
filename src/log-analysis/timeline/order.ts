/** Puts a run's observations in the order in which they are shown. */
import type { ObservedRun } from '../observation.ts';
import type { OrderedRun } from './types.ts';

export function orderRun(run: ObservedRun): OrderedRun {
  const start = run.observations.find(({ time }) => time !== null)?.time ?? null;
  let latest = 0;
  const times = Float64Array.from(run.observations, ({ time }, index) =>
    start === null ? index : (latest = Math.max(latest, (time ?? start) - start)),
  );
  return { ...run, times, hasClock: start !== null, wallClockStart: null, clockNotes: [] };
}
