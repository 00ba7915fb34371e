/** Replays a submitted run and scores it. */
import { type PlayedInput, playInput } from '../replay/playback.ts';
import type { InputProblems, ReplayInput } from '../replay/input.ts';
import { forbiddenChanges } from './changes.ts';
import { startDifferences } from './start.ts';
import { type HomeworkTask, type TaskFailure, unmetExpectations } from './task.ts';

/** This limit keeps one endless run from stopping the grading of the others. */
const MAX_GRADED_EVENTS = 500_000;

export interface GradedRun extends PlayedInput {
  readonly input: ReplayInput;
  /** Deviations from the task, and its unmet expectations. `failures` has those of the run itself. */
  readonly taskFailures: readonly TaskFailure[];
  readonly hasOtherStart: boolean;
  readonly score: number;
}

export const maxRunScore = ({ openGoals }: HomeworkTask): number => Math.max(1, openGoals.length);

export function gradeRun(task: HomeworkTask, input: ReplayInput): GradedRun | InputProblems {
  const maxEvents = (task.openingWorld?.events ?? 0) + MAX_GRADED_EVENTS;
  const tooLong = {
    problems: [`The run is too long to grade. The limit is ${MAX_GRADED_EVENTS} events after the task’s start.`],
  };
  if (input.kind === 'run' && input.end !== null && input.end.events > maxEvents) return tooLong;
  const played = playInput(input, { task: task.scenario, maxEvents: maxEvents + 1 });
  const { history, failures } = played;
  if (history.end.events > maxEvents) return tooLong;
  const differences = startDifferences(history.end, task);
  const deviations = differences.length > 0 ? differences : forbiddenChanges(history, task);
  const unmet = unmetExpectations(history, task);
  // An expectation that held from the start rules out a shortcut, so a run that breaks it earns nothing.
  const earnsCredit =
    failures.length + deviations.length === 0 && unmet.every(({ path }) => task.openGoals.includes(String(path[1])));
  return {
    ...played,
    input,
    taskFailures: [...deviations, ...unmet],
    hasOtherStart: differences.length > 0,
    score: earnsCredit ? maxRunScore(task) - unmet.length : 0,
  };
}
