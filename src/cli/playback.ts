/** Plays what was read, to its end or on to a time. */
import { impossibleStartWarning } from '../narration/safety/impossible-logs.ts';
import { isCoveredBy } from '../formats/scenario/check-names.ts';
import { versionNotice } from '../formats/scenario/file/version.ts';
import { runScenarioWithHistory, type ScenarioFailure, type Scenario } from '../formats/scenario/index.ts';
import { catchUp, createHistory, type History, type Moment } from '../history/index.ts';
import {
  type Micros,
  type OptionId,
  OPTIONS,
  type Run,
  SIMULATOR_VERSION,
  toArray,
  violationSentence,
} from '../sim/index.ts';
import { checkName } from '../sim/checks/index.ts';
import type { CliInput } from './input.ts';
import { asWarning } from './starting-logs.ts';

export interface PlayedInput {
  readonly history: History;
  /** Steps and expectations that failed, and properties that broke though nobody expected it. */
  readonly failures: readonly ScenarioFailure[];
  /** What the reader should know of it; '' for nothing. */
  readonly notice: string;
}

export interface PlayOverrides {
  readonly seed?: number | undefined;
  /** In place of the options that it begins with: these on, the others off. */
  readonly on?: readonly OptionId[] | undefined;
  /** Goes on to this time, if it is later than the end. */
  readonly until?: Micros | undefined;
  /** Says which properties will break, in place of what was read. */
  readonly task?: Scenario | undefined;
  /** Hears now and then how far a long run has come. */
  readonly onProgress?: (moment: Moment) => void;
}

/** Simulated time that a run goes on after its last command, where nothing says how far it goes. */
const AFTERMATH: Micros = 5_000_000;

export function playInput(source: CliInput, { seed, on, until, task, onProgress }: PlayOverrides = {}): PlayedInput {
  const start = source.kind === 'scenario' ? source.scenario.start : source.run;
  // It is this simulator that plays it.
  const switches = on && Object.fromEntries(OPTIONS.map(({ id }) => [id, on.includes(id)]));
  const options = { ...start.options, ...switches };
  const run = { ...start, simulatorVersion: SIMULATOR_VERSION, seed: seed ?? start.seed, options };
  const played =
    source.kind === 'scenario'
      ? playScenario({ ...source.scenario, start: run })
      : playRun(source, run, until, onProgress);
  if (until !== undefined) playUntil(played.history, { events: Infinity, now: until }, onProgress);
  const { failures, history } = played;
  const asked = task ?? (source.kind === 'scenario' ? source.scenario : undefined);
  const expected = asked === undefined ? [] : expectedBreaks(asked);
  return {
    history,
    failures: [...failures, ...unexpected(history, expected)],
    notice: [versionNotice(start.simulatorVersion), asWarning(impossibleStartWarning(run))].filter(Boolean).join(' '),
  };
}

function playScenario(scenario: Scenario): Omit<PlayedInput, 'notice'> {
  const { result, history } = runScenarioWithHistory(scenario);
  return { history, failures: result.failures };
}

function playRun(
  source: CliInput & { kind: 'run' },
  run: Run,
  until: Micros | undefined,
  tell: PlayOverrides['onProgress'],
): Omit<PlayedInput, 'notice'> {
  const history = createHistory(run);
  const now = until ?? (run.commands.at(-1)?.at ?? 0) + AFTERMATH;
  playUntil(history, source.end ?? { events: Infinity, now }, tell);
  return { history, failures: [] };
}

/** Nothing where it has come further already. */
function playUntil(history: History, end: Moment, tell: PlayOverrides['onProgress']): void {
  if (end.now < history.end.now) return;
  catchUp(history, end, () => {
    tell?.(history.end);
    return false;
  });
}

/** Properties that the scenario says will break, somewhere. */
function expectedBreaks({ expect, steps }: Scenario): readonly unknown[] {
  return [...expect, ...steps.flatMap((step) => step.expect)]
    .filter(({ name }) => name === 'breaks')
    .flatMap(({ value }) => value);
}

/** Of each property the first time. */
function unexpected({ end }: History, expected: readonly unknown[]): ScenarioFailure[] {
  const violations = toArray(end.violations);
  return violations
    .filter(
      ({ check }, i) =>
        !expected.some((named) => isCoveredBy(check, named)) &&
        violations.findIndex((other) => other.check === check) === i,
    )
    .map((violation) => ({
      step: -1,
      path: [],
      problem: `Unexpected violation of ${checkName(violation.check)}: ${violationSentence(violation)}`,
      event: violation.event,
    }));
}
