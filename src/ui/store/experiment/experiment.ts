/** An experiment as the page follows it: predicted, started, stopped, gone on with; trials come in slices. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { Experiment, TrialScenario } from '../../../content/experiment/index.ts';
import type { ExperimentApi } from '../../../workers/experiment/protocol.ts';
import { connectWorkerOnDemand } from '../../../workers/rpc/client.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';
import { type TrialSeries, createTrialSeries, withTrials } from './results.ts';

export interface ExperimentState {
  /** asking: nothing is shown before the reader has said what he expects. */
  readonly phase: 'asking' | 'running' | 'stopped' | 'done' | 'failed';
  /** Settings by their ids; '' where nothing has been said. */
  readonly expected: { readonly fastest: string; readonly longestTail: string };
  /** How often each setting is to be tried, as far as it may be tried so often. */
  readonly wanted: number;
  /** In the order of the settings. */
  readonly lines: readonly TrialSeries[];
}

export interface ExperimentActions {
  setPrediction(changes: Partial<ExperimentState['expected']>): void;
  setTrialCount(trials: number): void;
  /** Locks in what is expected, and tries whatever is missing. */
  start(): void;
  stop(): void;
  /** Forgets what was expected and what came. */
  reset(): void;
  /** Stopped, with what has come; the worker ends. */
  leave(): void;
  /** A trial as a scenario; null when the worker died. */
  fetchTrial(setting: string, seed: number): Promise<TrialScenario | null>;
}

export interface ExperimentStore {
  readonly useExperiment: UseBoundStore<StoreApi<ExperimentState>>;
  readonly experimentActions: ExperimentActions;
}

/** `trials`: how often each setting is tried at first. */
export function createExperimentStore(
  { id, settings }: Experiment,
  startWorker: () => WorkerLike,
  trials: number,
): ExperimentStore {
  const linesFor = (wanted: number, before: readonly TrialSeries[]): readonly TrialSeries[] =>
    settings.map((setting, i) => {
      const line = before[i] ?? createTrialSeries(setting, 0);
      return { ...line, wanted: Math.max(line.trials.length, Math.min(wanted, setting.trials)) };
    });
  const NOTHING = { phase: 'asking', expected: { fastest: '', longestTail: '' } } as const;
  const useExperiment = create<ExperimentState>()(() => ({
    ...NOTHING,
    wanted: trials,
    lines: linesFor(trials, []),
  }));
  const { getState, setState } = useExperiment;
  const client = connectWorkerOnDemand<ExperimentApi>(startWorker, fail);

  function fail(): void {
    client.close();
    if (getState().phase === 'running') setState({ phase: 'failed' });
  }

  /** The quick settings come last in the figure, and first here: their lines are there at once. */
  async function work(): Promise<void> {
    while (getState().phase === 'running') {
      const line = getState().lines.findLast(({ trials, wanted }) => trials.length < wanted);
      if (line === undefined) return setState({ phase: 'done' });
      const done = line.trials.length;
      const count = line.wanted - done;
      const reply = await client.request({
        type: 'runTrials',
        experiment: id,
        setting: line.setting.id,
        firstSeed: done + 1,
        count,
      });
      // The worker crashed, or the experiment was stopped or reset.
      if (reply === null) return;
      if (!reply.ok) return fail();
      setState(({ lines }) => ({
        lines: lines.map((one) => (one.setting === line.setting ? withTrials(one, reply.value) : one)),
      }));
    }
  }

  return {
    useExperiment,
    experimentActions: {
      setPrediction(changes) {
        if (getState().phase === 'asking') setState(({ expected }) => ({ expected: { ...expected, ...changes } }));
      },
      setTrialCount(wanted) {
        const { phase, lines } = getState();
        if (phase === 'running') return;
        const next = linesFor(wanted, lines);
        const isMore = phase === 'done' && next.some((line) => line.trials.length < line.wanted);
        setState({ wanted, lines: next, phase: isMore ? 'stopped' : phase });
      },
      start() {
        const { phase, expected } = getState();
        if (phase === 'running' || expected.fastest === '' || expected.longestTail === '') return;
        setState({ phase: 'running' });
        void work();
      },
      stop() {
        if (getState().phase !== 'running') return;
        setState({ phase: 'stopped' });
        client.close();
      },
      reset() {
        client.close();
        setState(({ wanted }) => ({ ...NOTHING, lines: linesFor(wanted, []) }));
      },
      leave() {
        if (getState().phase === 'running') setState({ phase: 'stopped' });
        client.close();
      },
      async fetchTrial(setting, seed) {
        const reply = await client.request({ type: 'getTrialScenario', experiment: id, setting, seed });
        if (reply?.error) fail();
        return reply?.value ?? null;
      },
    },
  };
}
