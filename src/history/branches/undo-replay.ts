/**
 * Undo and redo for what-if replays and model checker counterexamples. A what-if replay repeats a run with one rule or
 * option turned on. Either kind opens a new branch and counts as one step, however many commands it contains.
 * `enabledSwitch` is the rule, option or read mode that a what-if replay turned on.
 */
import { dropCaches } from '../record/fork.ts';
import { isBefore, type Moment } from '../record/moment.ts';
import { endMoment, currentMoment, seek } from '../record/navigation.ts';
import {
  type Branch,
  branchById,
  type Branches,
  sortById,
  type BranchReplay,
  shownBranch,
  type RedoEntry,
} from './branch.ts';

/**
 * Returns the replay that created the shown branch, or null if there is none or the user has issued a command since.
 */
export function undoableReplay(branches: Branches): BranchReplay | null {
  const { replay, history } = shownBranch(branches);
  if (replay === undefined || history.world.nextCommandIndex > replay.commandCount) return null;
  return branchById(branches, replay.previousBranchId) === undefined ? null : replay;
}

/** Returns to the position before the replay. The replay's branch is removed unless it has children. */
export function undoReplay(
  branches: Branches,
  { enabledSwitch, previousBranchId, previousMoment }: BranchReplay,
): void {
  const undoneBranch = shownBranch(branches);
  const redoEntry: RedoEntry = { kind: 'replay', enabledSwitch, undoneBranch, at: currentMoment(undoneBranch.history) };
  if (branches.list.every(({ parent }) => parent !== undoneBranch.id))
    branches.list = branches.list.filter(({ id }) => id !== undoneBranch.id);
  dropCaches(undoneBranch.history);
  show(branches, branchById(branches, previousBranchId)!, previousMoment);
  branches.redoStack = [...branches.redoStack, redoEntry];
}

export function redoReplay(branches: Branches, { undoneBranch, at }: Extract<RedoEntry, { kind: 'replay' }>): void {
  if (branchById(branches, undoneBranch.id) === undefined) branches.list = sortById([...branches.list, undoneBranch]);
  dropCaches(shownBranch(branches).history);
  show(branches, undoneBranch, at);
}

/** Shows the branch at `at`, or at its end if the branch has become shorter since. */
function show(branches: Branches, { id, history }: Branch, at: Moment): void {
  const end = endMoment(history);
  branches.shownId = id;
  seek(history, isBefore(end, at) ? end : at);
}
