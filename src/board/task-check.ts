/** Checks a task before it is handed out. */
import type { TaskRules } from '../formats/task/types.ts';
import type { WhatIfSwitch } from '../history/branches/types.ts';
import type { ParseResult } from '../sim/util/validation.ts';
import { openStepsBoard } from './steps-engine.ts';
import type { BoardSetup } from './types.ts';
import { meetsGoal } from './steps-goal.ts';

/** Throws if an action has invalid arguments. Cuts the solution where it first reaches the goal, and finds the rule or the read mode that prevents it. */
export function checkTask(start: Omit<BoardSetup, 'board'>, rules: TaskRules): ParseResult<{ rules: TaskRules }> {
  const gameFor = (changes: Partial<TaskRules>) =>
    openStepsBoard({ ...start, board: { kind: 'steps', ...rules, ...changes } });
  const game = gameFor({});
  const { history } = game.play([]);
  if (meetsGoal(history, rules.goal))
    return { ok: false, problem: 'The goal already holds at the start. Choose another goal, or an earlier start.' };
  const { isSolved, moveCount } = game.check(rules.solution);
  if (!isSolved) {
    const cause = moveCount < rules.solution.length ? `, because move ${moveCount + 1} is not possible` : '';
    return { ok: false, problem: `The steps don’t reach the goal${cause}. Choose another goal, or a later start.` };
  }
  const solution = rules.solution.slice(0, moveCount);
  const { disabledRules, clients } = history.world;
  const isStaleRead = rules.goal.linearizable === false && clients.readMode !== 'readIndex';
  const remedies: readonly WhatIfSwitch[] = [...disabledRules, ...(isStaleRead ? (['readIndex'] as const) : [])];
  const preventedBy =
    rules.preventedBy ?? remedies.find((id) => !gameFor({ preventedBy: id }).play(solution, true).isSolved);
  return { ok: true, rules: { ...rules, solution, ...(preventedBy && { preventedBy }) } };
}
