/** The code that runs each experiment's trials in the simulator. */
import { TIMEOUT_RANGES } from './random-timeouts/settings.ts';
import { measureTrial, buildTrialScenario } from './random-timeouts/trial.ts';
import type { ExperimentId, TrialRunner } from './types.ts';

const rangeOf = (setting: string) => TIMEOUT_RANGES.find(({ id }) => id === setting)!;

export const TRIAL_RUNNERS: Readonly<Record<ExperimentId, TrialRunner>> = {
  'random-timeouts': {
    measure: (setting, seed) => measureTrial(rangeOf(setting), seed),
    open: (setting, seed) => buildTrialScenario(rangeOf(setting), seed),
  },
};
