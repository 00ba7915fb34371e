/** Reduces a failed trial to the few commands that its failure needs. */
import type { LockstepCluster } from '../formats/lockstep/protocol.ts';
import { shrinkRun } from '../sim/shrinking/shrink-run.ts';
import { MS } from '../sim/util/time.ts';
import type { Suite } from './suites/index.ts';
import { replayPlan, type Trial, type TrialPlan } from './trial.ts';

/** The budget counts inputs instead of seconds, so that every machine gets the same result. */
const MAX_STEPS = 60_000;

export function shrinkTrial(cluster: LockstepCluster, suite: Suite, original: Trial): Trial {
  let smallest = original;
  let remainingSteps = MAX_STEPS;
  const stillFails = (plan: TrialPlan, checksProgress: boolean): boolean => {
    if (remainingSteps <= 0) return false;
    const trial = replayPlan(cluster, suite, plan, checksProgress);
    // Each hang takes seconds to detect.
    remainingSteps = trial.error?.kind === 'hang' ? 0 : remainingSteps - trial.stepCount;
    if (trial.failure?.check !== original.failure!.check || trial.error?.kind !== original.error?.kind) return false;
    smallest = trial;
    return true;
  };
  const { faultsEndAt } = original;
  const failsAfterFaults = (trial: Trial) =>
    trial.events.at(-1)!.time * MS >= faultsEndAt || trial.failure!.check.endsWith('Progress');
  const checksProgress = failsAfterFaults(original);
  shrinkRun(original.run, (run) => stillFails({ run, faultsEndAt }, checksProgress));
  // The time between the last remaining command and the progress check is often not needed.
  if (checksProgress) stillFails({ run: smallest.run, faultsEndAt: smallest.run.commands.at(-1)?.at ?? 0 }, true);
  return smallest;
}
