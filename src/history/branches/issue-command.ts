/**
 * Adds a user's command, such as a crash, to a run. At the end of the recorded run it extends the branch on the screen,
 * and at an earlier point it creates a new branch.
 */
import type { CommandInput, CommandName } from '#sim/index.ts';
import { INTERRUPTION } from '#sim/commands/step.ts';
import { stepContaining } from '#sim/state/world.ts';
import { MANUAL_STEP_TIME } from '#sim/util/time.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { advance, isAtEnd, issueCommand, currentMoment } from '../record/navigation.ts';
import type { SimEvent } from '#sim/state/types.ts';
import { type Branches, openBranch, shownBranch } from './branch.ts';

export const MAX_BRANCHES = 32;
export const TOO_MANY_BRANCHES = 'This run has the maximum number of branches. Remove a branch, then try again.';

export type IssueResult =
  | { readonly ok: true; readonly event: SimEvent }
  | { readonly ok: false; readonly problem: 'tooManyBranches' };

/**
 * Issues a command at the point that the user is viewing. With the manual clock, where the user picks each event, time
 * doesn't advance by itself, so this first advances it by one step.
 */
export function issueOnBranch<Name extends CommandName>(
  branches: Branches,
  name: Name,
  args: CommandInput<Name>,
): IssueResult {
  const branch = shownBranch(branches);
  const extendsBranch = isAtEnd(branch.history);
  if (!extendsBranch && branches.list.length >= MAX_BRANCHES) return { ok: false, problem: 'tooManyBranches' };
  const fork = currentMoment(branch.history);
  const history = extendsBranch ? branch.history : forkHistory(branch.history);
  bootServers(history);
  interruptStep(history);
  if (history.world.isClockManual) advance(history, history.world.now + MANUAL_STEP_TIME);
  const event = issueCommand(history, name, args);
  branches.redoStack = [];
  branches.removedBranches = [];
  if (!extendsBranch) openBranch(branches, { fork, firstCommand: event.command, history });
  return { ok: true, event };
}

/** Ends a step that a new branch leaves halfway. Otherwise the next command would count as a part of it. */
export function interruptStep(history: History): void {
  if (stepContaining(history.world, history.world.nextCommandIndex) !== undefined)
    issueCommand(history, 'step', INTERRUPTION);
}

/**
 * Runs the boot events at time 0, which must precede any command. Otherwise, with the manual clock, the user
 * would have no timers to pick.
 */
function bootServers(history: History): void {
  const { events, nodes } = history.world;
  if (events < nodes.length) advance(history, 0, { maxEvents: nodes.length - events });
}
