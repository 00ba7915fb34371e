/** Many acts as one: a run that a search has found becomes a branch, and one undo takes all of it back. */
import type { NamedCommand } from '../commands/parse.ts';
import { forkHistory } from '../history/fork.ts';
import { momentOf, seek } from '../history/moving.ts';
import { actIn, MOST_BRANCHES } from './act.ts';
import { type Branches, openBranch, shownBranch } from './branch.ts';

/** Shows the new branch at the present, with all of the commands ahead. False when there is no room for a branch. */
export function follow(branches: Branches, commands: readonly NamedCommand[]): boolean {
  if (branches.list.length >= MOST_BRANCHES) return false;
  const shown = shownBranch(branches);
  const fork = momentOf(shown.history);
  const history = forkHistory(shown.history);
  const [first] = commands.map(({ name, args }) => actIn(history, name, args));
  seek(history, fork);
  const replay = { turnedOn: null, from: shown.id, at: fork, commands: history.end.run.commands.length };
  openBranch(branches, { fork, act: first?.command ?? null, history, replay });
  return true;
}
