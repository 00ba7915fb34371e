/** One search in a worker of its own. The page asks for it slice by slice, so to stop is to ask no more. */
import type { ModelCheckUpdate, ModelCheckRequest } from '../../../workers/model-checker/protocol.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';
import { createModelCheckerClient } from './client.ts';

export interface ModelCheckState extends ModelCheckUpdate {
  readonly query: ModelCheckRequest;
  /** stopped: it can go on where it is. released: it has given its memory back, and would begin anew. */
  readonly phase: 'searching' | 'stopped' | 'released' | 'ended' | 'failed';
  readonly assumes: readonly string[];
  /** Why it has failed. */
  readonly problem: string;
}

export interface RunningModelCheck {
  stop(): void;
  resume(): void;
  release(): void;
}

/** Wall milliseconds: counts that change more often cannot be read. */
const SLICE = 500;
const NOT_BEGUN: ModelCheckUpdate = {
  progress: { states: 0, depth: 0, depthFraction: 0, result: null },
  took: 0,
  found: null,
};

/** `onChange` is called at once, and with every change. */
export function startModelCheck(
  startWorker: () => WorkerLike,
  query: ModelCheckRequest,
  onChange: (state: ModelCheckState) => void,
): RunningModelCheck {
  const client = createModelCheckerClient(startWorker);
  let state: ModelCheckState = { ...NOT_BEGUN, query, phase: 'searching', assumes: [], problem: '' };
  let isWorking = false;
  const hasWorker = () => state.phase === 'searching' || state.phase === 'stopped';

  function change(changes: Partial<ModelCheckState>): void {
    if (!hasWorker()) return;
    state = { ...state, ...changes };
    if (!hasWorker()) client.close();
    onChange(state);
  }
  const fail = ({ message }: Error) => change({ phase: 'failed', problem: message });

  async function work(): Promise<void> {
    if (isWorking) return;
    isWorking = true;
    while (state.phase === 'searching') {
      const advanced = await client.request({ type: 'continueCheck', budgetMs: SLICE });
      change({ ...advanced, ...(advanced.progress.result && { phase: 'ended' }) });
    }
    isWorking = false;
  }
  function resume(): void {
    change({ phase: 'searching' });
    work().catch(fail);
  }

  client.request({ type: 'startCheck', ...query }).then((assumes) => change({ assumes }), fail);
  resume();
  return { stop: () => change({ phase: 'stopped' }), resume, release: () => change({ phase: 'released' }) };
}
