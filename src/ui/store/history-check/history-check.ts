/** The state of checking a file of client operations (a history) for linearizability. A worker does the check. */
import { create } from 'zustand';
import type { ExcerptQuery } from '../../../formats/history-file/excerpt.ts';
import type { HistoryCheckApi, HistoryCheckOutcome } from '../../../workers/history-check/protocol.ts';
import { type RpcClient, connectWorker } from '../../../workers/rpc/client.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';

export type HistoryCheckStatus = { readonly type: 'checking' } | HistoryCheckOutcome;

export interface HistoryCheckState {
  /** Null while no file is open. */
  readonly file: File | null;
  /** The value of keys that were never written. */
  readonly initialValue: string | null;
  readonly result: HistoryCheckStatus;
}

const MAX_MEGABYTES = 200;
const NO_FILE_STATE: HistoryCheckState = { file: null, initialValue: null, result: { type: 'checking' } };

const errorText = {
  tooLarge: `The file is larger than ${MAX_MEGABYTES} MB. Check it with the “raftarium history” command instead (see Help > Command line).`,
  unreadable: 'The browser could not read the file. If it was changed or moved, open it again.',
  crashed:
    'The check stopped unexpectedly. Try again, or use the “raftarium history” command (see Help > Command line).',
} as const;

export function createHistoryCheckStore(startWorker: () => WorkerLike) {
  const useHistoryCheck = create<HistoryCheckState>()(() => NO_FILE_STATE);
  const { getState, setState } = useHistoryCheck;
  let client: RpcClient<HistoryCheckApi> | null = null;

  function stopWorker(): void {
    client?.close();
    client = null;
  }

  function fail(problem: string): void {
    stopWorker();
    // The problem concerns the whole file, so it has no line number and no source text.
    setState({ result: { type: 'rejected', problem: { line: 0, problem, source: '' } } });
  }

  /** Cancels any check that is running. */
  async function check(file: File, initialValue: string | null = null): Promise<void> {
    stopWorker();
    setState({ file, initialValue, result: { type: 'checking' } });
    if (file.size > MAX_MEGABYTES * 1_000_000) return fail(errorText.tooLarge);
    const newClient = (client = connectWorker<HistoryCheckApi>(startWorker(), () => fail(errorText.crashed)));
    const buffer = await file.arrayBuffer().catch(() => null);
    if (client !== newClient) return;
    if (buffer === null) return fail(errorText.unreadable);
    void newClient.request({ type: 'checkHistory', bytes: new Uint8Array(buffer), initialValue }).then((reply) => {
      if (reply?.ok) setState({ result: reply.value });
      else if (reply) fail(errorText.crashed);
    });
  }

  async function showExcerpt(query: ExcerptQuery): Promise<void> {
    const reply = await client?.request({ type: 'getExcerpt', query });
    const { result } = getState();
    if (reply?.error) fail(errorText.crashed);
    else if (reply && result.type === 'checked') setState({ result: { ...result, excerpt: reply.value } });
  }

  function close(): void {
    stopWorker();
    setState(NO_FILE_STATE);
  }

  return {
    useHistoryCheck,
    historyActions: { check, showExcerpt: (query: ExcerptQuery): void => void showExcerpt(query), close },
  };
}
