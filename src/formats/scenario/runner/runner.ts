/** Plays a scenario: what comes of it is a run like any other, the very same each time. */
import { endMoment, type History, type Moment, currentMoment } from '../../../history/index.ts';
import type { EventId } from '../../../sim/index.ts';
import { findExpectation } from '../expectations/index.ts';
import type {
  StoryStep,
  ScenarioExpectation,
  ScenarioFailure,
  ScenarioResult,
  Scenario,
  ScenarioStep,
} from '../types.ts';
import { runAction } from './actions.ts';
import { awaitStart, createRunState, type ScenarioRunState, type ScenarioRunOptions } from './run-state.ts';
import { waitForStep } from './waits.ts';

export interface ScenarioWithHistory {
  readonly result: ScenarioResult;
  /** At its end. */
  readonly history: History;
}

export const runScenario = (scenario: Scenario, options: ScenarioRunOptions = {}): ScenarioResult =>
  runScenarioWithHistory(scenario, options).result;

/** A step that fails does not end it: the next ones are taken as if it had not been there. */
export function runScenarioWithHistory(scenario: Scenario, options: ScenarioRunOptions = {}): ScenarioWithHistory {
  const play = createRunState(scenario, options);
  const { history } = play;
  const story: StoryStep[] = [];
  const markers: Record<string, Moment> = {};
  const failures: ScenarioFailure[] = [];
  const fail = (step: number, problem: string, within: ScenarioFailure['path'] = []) => {
    if (problem === '') return;
    const where = step < 0 ? 'At the end' : `Step ${step + 1}`;
    const path = step < 0 ? within : ['steps', step, ...within];
    failures.push({ step, path, problem: `${where}: ${problem}`, event: history.world.events - 1 });
  };
  const hold = (step: number, expected: readonly ScenarioExpectation[]) => {
    for (const { name, value } of expected) {
      for (const [key, part] of partsOf(value)) {
        fail(step, unmet(history, { name, value: part }), ['expect', name, ...key]);
      }
    }
  };
  let done: EventId = 0;
  for (const [i, step] of scenario.steps.entries()) {
    done = runStep(play, step, done, (problem) => {
      fail(i, problem);
    });
    if (play.stopReason !== '') {
      fail(i, play.stopReason);
      break;
    }
    if (step.note !== '' || step.question !== null) {
      story.push({ index: i, moment: currentMoment(history), note: step.note, question: step.question });
    }
    if (step.label !== '') markers[step.label] = currentMoment(history);
    hold(i, step.expect);
  }
  if (play.stopReason === '') {
    awaitStart(play);
    hold(-1, scenario.expect);
  }
  return { result: { run: history.end.run, end: endMoment(history), story, markers, failures }, history };
}

/** Waits and acts. The answer is the first event that it has done itself. */
function runStep(
  play: ScenarioRunState,
  { wait, action }: ScenarioStep,
  done: EventId,
  fail: (problem: string) => void,
): EventId {
  fail(waitForStep(play, wait, done));
  const { world } = play.history;
  const first = world.events;
  if (action !== null && play.stopReason === '') {
    const problem = runAction(play, action);
    if (play.stopReason === '') fail(problem);
  }
  return first;
}

/** What is expected of several servers or terms is held to each by itself, so that each has its own line. */
function partsOf(value: unknown): [key: string[], part: unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[[], value]];
  return Object.entries(value).map(([key, part]) => [[key], { [key]: part as unknown }]);
}

function unmet(history: History, { name, value }: ScenarioExpectation): string {
  const expectation = findExpectation(name);
  return expectation === undefined ? `There is no expectation “${name}”.` : expectation.check(history, value as never);
}
