/** Looking at another branch, naming one, and giving one up. */
import { isBefore } from '../record/moment.ts';
import { currentMoment, seek, seekTime } from '../record/navigation.ts';
import {
  type Branch,
  branchById,
  type Branches,
  releaseBranch,
  lineageOf,
  divergenceOf,
  shownBranch,
} from './branch.ts';
import type { BranchId } from './types.ts';

/** In letters. */
export const MAX_BRANCH_NAME_LENGTH = 60;

/** At the present time where it has one, else at its end; where both are still the same, at the very same moment. */
export function showBranch(branches: Branches, id: BranchId): boolean {
  const next = branchById(branches, id);
  if (next === undefined) return false;
  show(branches, shownBranch(branches), next);
  return true;
}

export function renameBranch(branches: Branches, id: BranchId, name: string): boolean {
  if (branchById(branches, id) === undefined) return false;
  const given = [...name.trim()].slice(0, MAX_BRANCH_NAME_LENGTH).join('');
  branches.list = branches.list.map((branch) => (branch.id === id ? { ...branch, name: given } : branch));
  return true;
}

/** With every branch that comes from it; `undo` brings them back. False when none would be left. */
export function removeBranch(branches: Branches, id: BranchId): boolean {
  const branch = branchById(branches, id);
  const isGone = (other: Branch) => lineageOf(branches, other).some((one) => one.id === id);
  const subtree = branches.list.filter(isGone);
  if (branch === undefined || subtree.length === branches.list.length) return false;
  const shown = shownBranch(branches);
  const { undone } = branches;
  if (subtree.includes(shown)) show(branches, shown, branchById(branches, branch.parent)!);
  branches.list = branches.list.filter((other) => !subtree.includes(other));
  branches.removed = [...branches.removed, { branch: id, subtree, shown: shown.id, undone }];
  branches.undone = [];
  return true;
}

function show(branches: Branches, from: Branch, to: Branch): void {
  if (from.id === to.id) return;
  const moment = currentMoment(from.history);
  const parting = divergenceOf(branches, from, to);
  if (parting === null || isBefore(parting, moment)) seekTime(to.history, moment.now);
  else seek(to.history, moment);
  releaseBranch(branches, from);
  branches.shown = to.id;
}
