/** The state of checking one history file, and the client of the worker that does it. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { HistoryExcerpt, ExcerptQuery } from '../../../formats/history-file/excerpt.ts';
import type {
  HistoryCheckRequest,
  HistoryCheckResponse,
  HistoryCheckSummary,
} from '../../../workers/history-check/service.ts';
import type { HistoryProblem } from '../../../formats/history-file/types.ts';
import type { WorkerLike } from '../run/connection.ts';

export type HistoryCheckStatus =
  | { readonly type: 'checking' }
  | { readonly type: 'rejected'; readonly problem: HistoryProblem }
  | { readonly type: 'checked'; readonly summary: HistoryCheckSummary; readonly excerpt: HistoryExcerpt };

export interface HistoryCheckState {
  /** Null while no file is open. */
  readonly file: File | null;
  /** The value of keys that were never written. */
  readonly initial: string | null;
  readonly result: HistoryCheckStatus;
}

export interface HistoryCheckStore {
  readonly useHistoryCheck: UseBoundStore<StoreApi<HistoryCheckState>>;
  readonly historyActions: {
    /** Cancels any check that is running. */
    check(file: File, initial?: string | null): Promise<void>;
    showExcerpt(query: ExcerptQuery): void;
    close(): void;
  };
}

const MAX_MEGABYTES = 200;
const CLOSED: HistoryCheckState = { file: null, initial: null, result: { type: 'checking' } };

const words = {
  tooLarge: `The file is larger than ${MAX_MEGABYTES} MB. Check it with the “raftarium history” command instead.`,
  unreadable: 'The browser could not read the file. If it was changed or moved, open it again.',
  crashed: 'The check stopped unexpectedly. Try again, or use the “raftarium history” command.',
} as const;

export function createHistoryCheckStore(startWorker: () => WorkerLike): HistoryCheckStore {
  const useHistoryCheck = create<HistoryCheckState>()(() => CLOSED);
  const { getState, setState } = useHistoryCheck;
  let worker: WorkerLike | null = null;
  const send = (request: HistoryCheckRequest): void => worker?.postMessage(request);

  function stopWorker(): void {
    worker?.terminate();
    worker = null;
  }

  function fail(problem: string): void {
    stopWorker();
    setState({ result: { type: 'rejected', problem: { line: 0, problem, source: '' } } });
  }

  function receive(response: HistoryCheckResponse): void {
    const { result } = getState();
    if (response.type !== 'excerpt') setState({ result: response });
    else if (result.type === 'checked') setState({ result: { ...result, excerpt: response.excerpt } });
  }

  async function check(file: File, initial: string | null = null): Promise<void> {
    stopWorker();
    setState({ file, initial, result: { type: 'checking' } });
    if (file.size > MAX_MEGABYTES * 1_000_000) return fail(words.tooLarge);
    const started = (worker = startWorker());
    started.addEventListener('message', ({ data }) => worker === started && receive(data as HistoryCheckResponse));
    started.addEventListener('error', () => worker === started && fail(words.crashed));
    const buffer = await file.arrayBuffer().catch(() => null);
    if (worker !== started) return;
    if (buffer === null) fail(words.unreadable);
    else send({ type: 'check', bytes: new Uint8Array(buffer), initial });
  }

  function close(): void {
    stopWorker();
    setState(CLOSED);
  }

  return {
    useHistoryCheck,
    historyActions: { check, showExcerpt: (query) => send({ type: 'excerpt', query }), close },
  };
}
