/**
 * Simulates the random runs for a range of seeds, and adds threads once it is clear that there is enough work for them.
 */
import type { StartThread } from '../../threads.ts';
import { type SeedPool, startSeedPool } from './seed-pool.ts';
import { checkSeed, type SeedResult, type SwarmPlan } from './service.ts';

/** The main thread simulates this many events by itself, to estimate how many remain. */
const SAMPLE_EVENTS = 100_000;
/** Each thread takes seconds to optimize its code, so sharing less work than this would slow the command down. */
const MIN_EVENTS_PER_THREAD = 500_000;

/** Yields the results in the order of their seeds, so they don't depend on `jobs`. */
export async function* checkSeeds(plan: SwarmPlan, jobs: number, startThread: StartThread): AsyncGenerator<SeedResult> {
  let pool: SeedPool | undefined;
  let events = 0;
  try {
    for (let seed = plan.firstSeed; seed <= plan.lastSeed; seed++) {
      if (pool === undefined) {
        const threadCount = workerThreadCount(jobs, events, seed - plan.firstSeed, plan.lastSeed - seed + 1);
        if (threadCount > 0) pool = startSeedPool({ ...plan, firstSeed: seed }, threadCount, startThread);
      }
      // If a worker thread crashes, the main thread continues by itself. A run that threw there throws again here.
      const result = (await pool?.resultOf(seed)) ?? checkSeed(plan, seed);
      events += result.events;
      yield result;
    }
  } finally {
    pool?.close();
  }
}

/** The number of threads that are worth adding to the main thread, which has simulated `events` so far. */
export function workerThreadCount(jobs: number, events: number, checkedSeeds: number, remainingSeeds: number): number {
  if (events < SAMPLE_EVENTS) return 0;
  const remainingEvents = (events / checkedSeeds) * remainingSeeds;
  return Math.max(0, Math.min(jobs, remainingSeeds, Math.floor(remainingEvents / MIN_EVENTS_PER_THREAD)) - 1);
}
