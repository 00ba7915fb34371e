/** Checks the seeds of a plan, and adds threads once it is clear that there is enough work for them. */
import type { StartThread } from '../../threads/threads.ts';
import { type SeedPool, startSeedPool } from './seed-pool.ts';
import { checkSeed, type SeedResult, type SwarmPlan } from './service.ts';

/** The main thread works by itself for this long, to estimate how much work remains. */
const ESTIMATE_AFTER_MS = 1000;
/** A new thread has to load and optimize its code first, so it slows down a command with less work than this. */
const MIN_WORK_PER_THREAD_MS = 10_000;

/** Yields the results in the order of their seeds, so they don't depend on `jobs`. */
export async function* checkSeeds(plan: SwarmPlan, jobs: number, startThread: StartThread): AsyncGenerator<SeedResult> {
  let pool: SeedPool | undefined;
  let workMs = 0;
  try {
    for (let seed = plan.firstSeed; seed <= plan.lastSeed; seed++) {
      if (pool === undefined && workMs >= ESTIMATE_AFTER_MS) {
        const remainingSeeds = plan.lastSeed - seed + 1;
        const remainingMs = (workMs / (seed - plan.firstSeed)) * remainingSeeds;
        const threadCount = Math.min(jobs - 1, remainingSeeds - 1, Math.floor(remainingMs / MIN_WORK_PER_THREAD_MS));
        if (threadCount > 0) pool = startSeedPool({ ...plan, firstSeed: seed }, threadCount, startThread);
      }
      const startTime = performance.now();
      // After a crash, the main thread continues by itself. A run that threw an exception then throws it again here.
      const result = (await pool?.resultOf(seed)) ?? checkSeed(plan, seed);
      workMs += performance.now() - startTime;
      yield result;
    }
  } finally {
    pool?.close();
  }
}
