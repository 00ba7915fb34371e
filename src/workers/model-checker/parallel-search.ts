/**
 * Runs a model checker search on several cores. A short search finishes in the calling thread. A longer one can start a
 * thread for each core, which expands batches of states by computing their successors. From then on, the calling thread
 * only hands out the batches and merges the results in order.
 */
import type { ExpandedBatch } from '../../model-checker/engine/search/batch.ts';
import { MAX_CACHE_BYTES, MAX_DEFAULT_THREADS } from '../../model-checker/limits.ts';
import type { ModelCheck, ModelCheckProgress } from '../../model-checker/types.ts';
import { connectWorker, type RpcClient } from '../rpc/client.ts';
import type { WorkerLike } from '../rpc/port.ts';
import type { ExpanderApi } from './expander-service.ts';

export interface SearchEnvironment {
  /** The number of cores that the search may use. */
  readonly cores: number;
  /** Starts a thread that serves `ExpanderApi`. */
  readonly startThread: () => WorkerLike;
  readonly wallClock: () => number;
}

export interface ParallelSearch {
  /**
   * Continues the search for about `budgetMs`. Calls must not overlap. Let the event loop run between them, so
   * that new threads can report that they are ready. The threads end with the search.
   */
  advance(budgetMs: number): Promise<ModelCheckProgress>;
  /** The wall time spent in `advance` so far. */
  readonly elapsedMs: number;
}

interface Thread {
  readonly client: RpcClient<ExpanderApi>;
  isReady: boolean;
  /** The batches that the thread has received and not finished yet. */
  batchCount: number;
}

/** A new thread needs about this long to load, compile and fill its caches. */
const MS_BEFORE_STARTING_THREADS = 500;
const STATES_PER_CLOCK_CHECK = 500;
/** A thread's next batches are already waiting for it when it finishes one. */
const BATCHES_PER_THREAD = 3;

export function runInParallel(check: ModelCheck, { cores, startThread, wallClock }: SearchEnvironment): ParallelSearch {
  let threads: Thread[] | null = null;
  /** In the order in which the batches were handed out. A result is undefined if its thread failed. */
  let pendingResults: Promise<ExpandedBatch | undefined>[] = [];
  let elapsedMs = 0;

  function startThreads(): void {
    threads = [];
    const maxCacheBytes = MAX_CACHE_BYTES / Math.min(cores, MAX_DEFAULT_THREADS);
    for (let i = 0; i < cores; i++) {
      const thread = { client: connectWorker<ExpanderApi>(startThread()), isReady: false, batchCount: 0 };
      threads.push(thread);
      void thread.client
        .request({ type: 'setUpExpander', definition: check.definition, maxCacheBytes })
        .then((reply) => {
          // A thread that couldn't load, or didn't arrive at the same starting state, never gets a batch. `low` and
          // `high` are the two halves of that state's fingerprint.
          thread.isReady = reply?.value?.low === check.root.low && reply.value.high === check.root.high;
        });
    }
  }

  function stopThreads(): void {
    for (const { client } of threads ?? []) client.close();
    threads = [];
    pendingResults = [];
  }

  function handOutBatches(): void {
    // The limit keeps fast threads from running far ahead of a slow one.
    while (pendingResults.length < 2 * BATCHES_PER_THREAD * cores) {
      const [thread] = (threads ?? []).filter(({ isReady }) => isReady).sort((a, b) => a.batchCount - b.batchCount);
      const batch = thread !== undefined && thread.batchCount < BATCHES_PER_THREAD ? check.takeBatch() : null;
      if (batch === null) return;
      thread!.batchCount++;
      pendingResults.push(
        thread!.client.request({ type: 'expandBatch', batch }).then((reply) => {
          thread!.batchCount--;
          if (reply?.ok) handOutBatches();
          return reply?.value;
        }),
      );
    }
  }

  async function processNextBatch(): Promise<ModelCheckProgress> {
    handOutBatches();
    const oldestResult = pendingResults.shift();
    const result = oldestResult && (await oldestResult);
    if (result !== undefined) return check.merge(result);
    // If a thread has failed, the search continues in this one.
    if (oldestResult !== undefined) stopThreads();
    return check.advance(STATES_PER_CLOCK_CHECK);
  }

  return {
    get elapsedMs() {
      return elapsedMs;
    },
    async advance(budgetMs) {
      if (threads === null && cores > 1 && elapsedMs >= MS_BEFORE_STARTING_THREADS && check.benefitsFromThreads()) {
        try {
          startThreads();
        } catch {
          // Where threads are not allowed, the search continues in this one.
          stopThreads();
        }
      }
      const startedAt = wallClock();
      try {
        let progress = await processNextBatch();
        while (progress.result === null && wallClock() - startedAt < budgetMs) progress = await processNextBatch();
        if (progress.result !== null) stopThreads();
        return progress;
      } catch (error) {
        stopThreads();
        throw error;
      } finally {
        elapsedMs += wallClock() - startedAt;
      }
    },
  };
}
