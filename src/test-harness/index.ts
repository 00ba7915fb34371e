/**
 * Tests an implementation of Raft in the simulator. The caller provides the servers, usually as processes, which
 * the simulator drives one input at a time (in lockstep). A trial is one run of one test, and shrinking removes the
 * faults that a failure doesn't need.
 */
import type { LockstepCluster } from '../formats/lockstep/protocol.ts';
import { type RecordingHeader, serializeRecording } from '../formats/lockstep/recording.ts';
import type { ServerFailure } from '../formats/lockstep/server-failure.ts';
import { defaultRun } from '../sim/index.ts';
import { describeActions } from '../sim/shrinking/action-list.ts';
import { findNondeterminism } from './determinism.ts';
import { shrinkTrial } from './shrinking.ts';
import { type Suite, SUITE_IDS, type SuiteId, SUITES } from './suites/index.ts';
import { replayPlan, runScript, type Trial } from './trial.ts';

export { isReplayable } from './replayable-runs.ts';
export { SUITE_IDS, type SuiteId };

interface TestName {
  readonly suite: string;
  readonly test: string;
}

export interface SuiteOptions {
  readonly suites?: readonly SuiteId[];
  /** The seeds of the random suite, inclusive. */
  readonly seeds?: { readonly from: number; readonly to: number };
  readonly onRun?: (run: TestName & { readonly seed: number }) => void;
  /** Called when all runs of a test have passed. `steps` is the number of inputs that the servers received. */
  readonly onPass?: (result: TestName & { readonly runs: number; readonly steps: number }) => void;
  readonly onShrink?: (test: TestName) => void;
}

export interface TestFailure {
  readonly header: RecordingHeader;
  /** The contents of the recording file. */
  readonly recording: string;
  /** Set if a server process failed, for example by hanging, as opposed to violating Raft. */
  readonly error: ServerFailure | null;
}

/** Runs the suites in their standard order, and returns the first failure after shrinking it. */
export function runSuites(
  cluster: LockstepCluster,
  { suites = SUITE_IDS, seeds, onRun, onPass, onShrink }: SuiteOptions = {},
): TestFailure | null {
  for (const suiteId of SUITE_IDS.filter((id) => suites.includes(id))) {
    const suite = SUITES[suiteId];
    const { from, to } = suiteId === 'random' && seeds !== undefined ? seeds : { from: 1, to: suite.seedCount };
    for (const test of suite.tests) {
      const name = { suite: suiteId, test: test.name };
      let steps = 0;
      for (let seed = from; seed <= to; seed++) {
        onRun?.({ ...name, seed });
        const trial = runScript(
          cluster,
          suite,
          defaultRun(seed, test.clusterSizes.at((seed - 1) % test.clusterSizes.length)),
          test,
        );
        steps += trial.stepCount;
        // The first seed is repeated even if it passes, to check that the servers are deterministic.
        if (trial.failure === null && seed > from) continue;
        const failedTrial = confirmAndShrink(cluster, suite, trial, () => onShrink?.(name));
        if (failedTrial !== null) return toTestFailure(name, failedTrial);
      }
      onPass?.({ ...name, runs: to - from + 1, steps });
    }
  }
  return null;
}

/** Repeats a trial to check that the servers are deterministic. Returns null if the trial has passed both times. */
function confirmAndShrink(cluster: LockstepCluster, suite: Suite, trial: Trial, onShrink: () => void): Trial | null {
  // Don't repeat or shrink a hang, because each one takes seconds to detect.
  if (trial.error?.kind === 'hang') return trial;
  const repeatedTrial = replayPlan(cluster, suite, trial);
  const nondeterministicTrial = findNondeterminism(trial, repeatedTrial);
  if (nondeterministicTrial !== null) return nondeterministicTrial;
  if (trial.failure === null) return repeatedTrial.failure === null ? null : repeatedTrial;
  onShrink();
  return shrinkTrial(cluster, suite, trial);
}

/** Runs a recording's faults again, usually to test a fix. `header.run` must have passed `parseRun` and `isReplayable`. */
export function replayRecording(cluster: LockstepCluster, header: RecordingHeader): TestFailure | null {
  const suite = SUITES[SUITE_IDS.find((id) => id === header.suite) ?? 'random'];
  const trial = replayPlan(cluster, suite, header);
  if (trial.failure?.check === 'serverError') return toTestFailure(header, trial);
  const result = findNondeterminism(trial, replayPlan(cluster, suite, header)) ?? trial;
  return result.failure === null ? null : toTestFailure(header, result);
}

function toTestFailure(
  { suite, test }: TestName,
  { run, faultsEndAt, commands, events, failure, error }: Trial,
): TestFailure {
  const faults = describeActions({ ...run, commands });
  const header = { suite, test, failure: failure!, faults, run, faultsEndAt };
  return { header, recording: serializeRecording(header, events), error };
}
