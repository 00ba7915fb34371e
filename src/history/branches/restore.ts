/** Rebuilds branches from their stored form by replaying them. */
import { catchUp } from '../record/catch-up.ts';
import { thinSharedCheckpoints } from '../record/checkpoint.ts';
import { forkHistory, dropCaches } from '../record/fork.ts';
import { createHistory, type History, type HistoryOptions } from '../record/history.ts';
import { endMoment } from '../record/navigation.ts';
import type { Run } from '../../sim/state/types.ts';
import { type Branch, type Branches, sortById } from './branch.ts';
import { type BranchId, type StoredBranch, type StoredBranches, NO_BRANCH } from './types.ts';

export interface RestoredBranches {
  readonly branches: Branches;
  /** The branches that could not be restored because the replay did not reach their fork point. */
  readonly lost: readonly BranchId[];
  /** The branches that end earlier than before because the time budget (`exhausted`) ran out. */
  readonly shortened: readonly BranchId[];
}

/**
 * Replays validated branches, starting with the shown branch and its ancestors. Each branch is forked from its parent,
 * so no event is simulated twice. The commands of `run` are ignored. Returns null if the shown branch could not be
 * restored.
 */
export function restoreBranches(
  run: Run,
  { list: all, shown, next }: StoredBranches,
  exhausted: () => boolean,
  options: HistoryOptions = {},
): RestoredBranches | null {
  const restored = new Map<BranchId, Branch>();
  const lost: BranchId[] = [];
  const shortened: BranchId[] = [];
  for (const branch of inReplayOrder(all, shown)) {
    const history = historyAtFork(run, restored.get(branch.parent), branch, options);
    if (history === null) {
      lost.push(branch.id);
      continue;
    }
    const { id, name, parent, fork, commands } = branch;
    if (!catchUp(history, branch.end, exhausted)) shortened.push(id);
    if (id !== shown) dropCaches(history);
    restored.set(id, { id, name, parent, fork, firstCommand: branch.acted ? commands[0]! : null, history });
  }
  if (!restored.has(shown)) return null;
  const list = sortById([...restored.values()]);
  thinSharedCheckpoints(list.map(({ history }) => history));
  const branches: Branches = { list, shown, nextId: next, undone: [], removed: [], infoCache: null };
  return { branches, lost, shortened };
}

/** Sorts parents before their children, with the shown branch and its ancestors first. */
function inReplayOrder(all: readonly StoredBranch[], shown: BranchId): readonly StoredBranch[] {
  const ordered: StoredBranch[] = [];
  function add(id: BranchId): void {
    const branch = all.find((candidate) => candidate.id === id);
    if (branch === undefined || ordered.includes(branch)) return;
    add(branch.parent);
    ordered.push(branch);
  }
  for (const id of [shown, ...all.map((branch) => branch.id)]) add(id);
  return ordered;
}

/**
 * Returns the branch's history up to its fork point, or null if the parent ends earlier or does not match at that
 * point.
 */
function historyAtFork(
  run: Run,
  parent: Branch | undefined,
  branch: StoredBranch,
  options: HistoryOptions,
): History | null {
  const { fork, shared, commands } = branch;
  if (branch.parent === NO_BRANCH) return createHistory({ ...run, commands }, options);
  if (parent === undefined || endMoment(parent.history).events < fork.events) return null;
  const history = forkHistory(parent.history, fork);
  const { world } = history;
  if (world.nextCommand !== shared) return null;
  world.run = { ...world.run, commands: [...world.run.commands, ...commands] };
  return history;
}
