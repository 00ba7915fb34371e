/** The searches of this visit, the newest first. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { ModelCheckRequest } from '../../../workers/model-checker/protocol.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';
import { deepEqual } from '../deep-equal.ts';
import { type RunningModelCheck, type ModelCheckState, startModelCheck } from './search.ts';

export interface ModelCheckEntry extends ModelCheckState {
  readonly id: number;
}

export interface ModelCheckResults {
  readonly useModelCheckResults: UseBoundStore<StoreApi<{ readonly answers: readonly ModelCheckEntry[] }>>;
  /** Takes the place of an earlier search for the same. The answer is its id. */
  search(query: ModelCheckRequest): number;
  stop(id: number): void;
  resume(id: number): void;
  /** False where none was running. */
  stopAll(): boolean;
  releaseAll(): void;
}

const MOST_KEPT = 10;
/** Each of them may take a core and some hundred megabytes. */
const MOST_WORKERS = 2;

export function createModelCheckResults(startWorker: () => WorkerLike): ModelCheckResults {
  const useModelCheckResults: ModelCheckResults['useModelCheckResults'] = create(() => ({
    answers: [] as readonly ModelCheckEntry[],
  }));
  /** Those that have a worker, the oldest first. */
  const running = new Map<number, RunningModelCheck>();
  let lastId = 0;

  function put(answer: ModelCheckEntry): void {
    if (answer.phase !== 'searching' && answer.phase !== 'stopped') running.delete(answer.id);
    useModelCheckResults.setState(({ answers }) => ({
      answers: [answer, ...answers.filter(({ id }) => id !== answer.id)].sort((a, b) => b.id - a.id),
    }));
  }
  function forget(gone: number): void {
    running.get(gone)?.release();
    useModelCheckResults.setState(({ answers }) => ({ answers: answers.filter(({ id }) => id !== gone) }));
  }

  return {
    useModelCheckResults,
    search(query) {
      for (const [i, answer] of useModelCheckResults.getState().answers.entries())
        if (i >= MOST_KEPT - 1 || deepEqual(answer.query, query)) forget(answer.id);
      for (const search of running.values()) if (running.size >= MOST_WORKERS) search.release();
      const id = ++lastId;
      running.set(
        id,
        startModelCheck(startWorker, query, (state) => put({ ...state, id })),
      );
      return id;
    },
    stop: (id) => running.get(id)?.stop(),
    resume: (id) => running.get(id)?.resume(),
    stopAll() {
      const isAny = useModelCheckResults.getState().answers.some(({ phase }) => phase === 'searching');
      for (const search of running.values()) search.stop();
      return isAny;
    },
    releaseAll() {
      for (const search of running.values()) search.release();
    },
  };
}
