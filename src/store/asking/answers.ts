/** The searches of this visit, the newest first. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { Query } from '../../questions/worker/protocol.ts';
import { isSame } from '../address/same.ts';
import type { WorkerLike } from '../run/connection.ts';
import { type RunningSearch, type SearchState, startSearch } from './search.ts';

export interface Answer extends SearchState {
  readonly id: number;
}

export interface Answers {
  readonly useAnswers: UseBoundStore<StoreApi<{ readonly answers: readonly Answer[] }>>;
  /** Takes the place of an earlier search for the same. The answer is its id. */
  search(query: Query): number;
  stop(id: number): void;
  goOn(id: number): void;
  /** False where none was running. */
  stopAll(): boolean;
  releaseAll(): void;
}

const MOST_KEPT = 10;
/** Each of them may take a core and some hundred megabytes. */
const MOST_WORKERS = 2;

export function createAnswers(startWorker: () => WorkerLike): Answers {
  const useAnswers: Answers['useAnswers'] = create(() => ({ answers: [] as readonly Answer[] }));
  /** Those that have a worker, the oldest first. */
  const running = new Map<number, RunningSearch>();
  let lastId = 0;

  function put(answer: Answer): void {
    if (answer.phase !== 'searching' && answer.phase !== 'stopped') running.delete(answer.id);
    useAnswers.setState(({ answers }) => ({
      answers: [answer, ...answers.filter(({ id }) => id !== answer.id)].sort((a, b) => b.id - a.id),
    }));
  }
  function forget(gone: number): void {
    running.get(gone)?.release();
    useAnswers.setState(({ answers }) => ({ answers: answers.filter(({ id }) => id !== gone) }));
  }

  return {
    useAnswers,
    search(query) {
      for (const [i, answer] of useAnswers.getState().answers.entries())
        if (i >= MOST_KEPT - 1 || isSame(answer.query, query)) forget(answer.id);
      for (const search of running.values()) if (running.size >= MOST_WORKERS) search.release();
      const id = ++lastId;
      running.set(
        id,
        startSearch(startWorker, query, (state) => put({ ...state, id })),
      );
      return id;
    },
    stop: (id) => running.get(id)?.stop(),
    goOn: (id) => running.get(id)?.goOn(),
    stopAll() {
      const isAny = useAnswers.getState().answers.some(({ phase }) => phase === 'searching');
      for (const search of running.values()) search.stop();
      return isAny;
    },
    releaseAll() {
      for (const search of running.values()) search.release();
    },
  };
}
