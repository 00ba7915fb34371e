/** Simulates a scenario or a run to its end, or to a given time. */
import { impossibleStartWarning } from '../../narration/safety/impossible-logs.ts';
import { isCoveredBy } from '../../formats/scenario/check-names.ts';
import { versionNotice } from '../../formats/scenario/file/version.ts';
import { runScenarioWithHistory, type ScenarioFailure, type Scenario } from '../../formats/scenario/index.ts';
import { catchUp, createHistory, type History, type Moment } from '../../history/index.ts';
import {
  type Micros,
  type OptionId,
  OPTIONS,
  type Run,
  SIMULATOR_VERSION,
  toArray,
  violationSentence,
} from '../../sim/index.ts';
import { checkName } from '../../sim/checks/index.ts';
import type { ReplayInput } from './input.ts';

export interface PlayedInput {
  readonly history: History;
  /** Failed steps, failed expectations and unexpected safety violations. */
  readonly failures: readonly ScenarioFailure[];
  /** A warning about the input, such as a different simulator version. '' if there is none. */
  readonly notice: string;
}

export interface PlayOverrides {
  readonly seed?: number | undefined;
  /** Replaces the initial protocol options: these are turned on, and all others are turned off. */
  readonly enabledOptions?: readonly OptionId[] | undefined;
  /** Extends the run to this time, if it would otherwise end earlier. */
  readonly until?: Micros | undefined;
  /** A homework task, whose expected violations replace those of the input. */
  readonly task?: Scenario | undefined;
  /** Stops the run after this many events. */
  readonly maxEvents?: number;
  /** Called periodically during a long run. */
  readonly onProgress?: (moment: Moment) => void;
}

/** How long a run continues after its last command if the input specifies no end. */
const DEFAULT_EXTRA_TIME: Micros = 5_000_000;

export function playInput(
  source: ReplayInput,
  { seed, enabledOptions, until, task, maxEvents, onProgress }: PlayOverrides = {},
): PlayedInput {
  const start = source.kind === 'scenario' ? source.scenario.initialRun : source.run;
  const optionValues = enabledOptions && Object.fromEntries(OPTIONS.map(({ id }) => [id, enabledOptions.includes(id)]));
  const options = { ...start.options, ...optionValues };
  const run = { ...start, simulatorVersion: SIMULATOR_VERSION, seed: seed ?? start.seed, options };
  const playResult =
    source.kind === 'scenario'
      ? playScenario({ ...source.scenario, initialRun: run }, maxEvents)
      : playRun(source, run, until, maxEvents ?? Infinity, onProgress);
  if (until !== undefined) playUntil(playResult.history, { events: Infinity, now: until }, onProgress);
  const { failures, history } = playResult;
  const expectations = task ?? (source.kind === 'scenario' ? source.scenario : undefined);
  const expected = expectations === undefined ? [] : expectedViolations(expectations);
  const warning = impossibleStartWarning(run);
  return {
    history,
    failures: [...failures, ...unexpectedViolations(history, expected)],
    notice: [versionNotice(start.simulatorVersion), warning && `Warning: ${warning}`].filter(Boolean).join(' '),
  };
}

function playScenario(scenario: Scenario, maxEvents: number | undefined): Omit<PlayedInput, 'notice'> {
  const { result, history } = runScenarioWithHistory(scenario, maxEvents === undefined ? {} : { maxEvents });
  return { history, failures: result.failures };
}

function playRun(
  source: ReplayInput & { kind: 'run' },
  run: Run,
  until: Micros | undefined,
  maxEvents: number,
  onProgress: PlayOverrides['onProgress'],
): Omit<PlayedInput, 'notice'> {
  const history = createHistory(run);
  const now = until ?? (run.commands.at(-1)?.at ?? 0) + DEFAULT_EXTRA_TIME;
  playUntil(history, source.end ?? { events: maxEvents, now }, onProgress);
  return { history, failures: [] };
}

/** Does nothing if the history is already past `end`. */
function playUntil(history: History, end: Moment, onProgress: PlayOverrides['onProgress']): void {
  if (end.now < history.end.now) return;
  catchUp(history, end, () => {
    onProgress?.(history.end);
    // There is no time budget, so never ask `catchUp` to stop early.
    return false;
  });
}

/** Returns the properties that the scenario expects to be violated, at any step or at the end. */
function expectedViolations({ expect, steps }: Scenario): readonly unknown[] {
  // A `breaks` expectation lists the safety properties that must be violated.
  return [...expect, ...steps.flatMap((step) => step.expect)]
    .filter(({ name }) => name === 'breaks')
    .flatMap(({ value }) => value);
}

/** Returns the first violation of each property that is not in `expected`. */
function unexpectedViolations({ end }: History, expected: readonly unknown[]): ScenarioFailure[] {
  const violations = toArray(end.violations);
  return violations
    .filter(
      ({ check }, i) =>
        !expected.some((expectedProperty) => isCoveredBy(check, expectedProperty)) &&
        violations.findIndex((other) => other.check === check) === i,
    )
    .map((violation) => ({
      // The violation does not belong to a particular step.
      step: -1,
      path: [],
      problem: `Unexpected violation of ${checkName(violation.check)}: ${violationSentence(violation)}`,
      event: violation.event,
    }));
}
