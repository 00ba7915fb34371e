/** Doing something new: at the end of what is known a line goes on, before it a new one begins and the old one stays. */
import type { CommandInput, CommandName } from '../../sim/index.ts';
import { MANUAL_STEP_TIME } from '../../sim/util/time.ts';
import { forkHistory } from '../record/fork.ts';
import type { History } from '../record/history.ts';
import { advance, isAtEnd, issueCommand, currentMoment } from '../record/navigation.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { type Branches, openBranch, shownBranch } from './branch.ts';

export const MAX_BRANCHES = 32;

export type IssueResult =
  | { readonly ok: true; readonly event: SimEvent }
  | { readonly ok: false; readonly problem: 'tooManyBranches' };

/** Does something now; under the manual clock, where time does not pass by itself, a little later than the last act. */
export function issueOnBranch<Name extends CommandName>(
  branches: Branches,
  name: Name,
  args: CommandInput<Name>,
): IssueResult {
  const branch = shownBranch(branches);
  const goesOn = isAtEnd(branch.history);
  if (!goesOn && branches.list.length >= MAX_BRANCHES) return { ok: false, problem: 'tooManyBranches' };
  const fork = currentMoment(branch.history);
  const history = goesOn ? branch.history : forkHistory(branch.history);
  awaitStart(history);
  if (history.world.manual) advance(history, history.world.now + MANUAL_STEP_TIME);
  const event = issueCommand(history, name, args);
  branches.undone = [];
  branches.removed = [];
  if (!goesOn) openBranch(branches, { fork, firstCommand: event.command, history });
  return { ok: true, event };
}

/** Nothing is done before the servers have started, which they do at time 0 by themselves: a manual clock begins there. */
function awaitStart(history: History): void {
  const { events, nodes } = history.world;
  if (events < nodes.length) advance(history, 0, { maxEvents: nodes.length - events });
}
