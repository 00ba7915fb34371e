/** Creates, switches and compares the branches of the run. Undo and redo also switch branches. */
import type { BranchId, WhatIfSwitch } from '../../../history/index.ts';
import { branchesRemovedText } from '../../../narration/index.ts';
import type { BranchChange, MoveRequest } from '../../../workers/simulation/protocol.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { Player } from '../playback/player.ts';
import type { SearchActions } from '../playback/time-search.ts';
import type { LessonPolicy } from '../run/lesson-policy.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';

export interface BranchActions {
  undo(): void;
  redo(): void;
  showBranch(branch: BranchId): void;
  renameBranch(branch: BranchId, name: string): void;
  removeBranch(branch: BranchId): void;
  /**
   * Replays the run on a new branch with one rule, option or read mode changed. `compare` compares the two branches.
   */
  replayWith(whatIfChange: WhatIfSwitch, compare?: boolean): void;
  /** 0 ends the comparison. */
  compareWith(branch: BranchId): void;
  /** With the manual clock, chooses the next event at random. */
  takeRandomEvent(): void;
}

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState>;
  readonly notices: Notices;
  readonly player: Pick<Player, 'move'>;
  readonly search: Pick<SearchActions, 'cancelSearch'>;
  readonly runs: Pick<Runs, 'undoNewRun'>;
  readonly policy: Pick<LessonPolicy, 'whyNoCommand' | 'whyNoUndo'>;
}

export function createBranches({ store, notices, player, search, runs, policy }: Dependencies): BranchActions {
  const { getState, setState, subscribe } = store;

  subscribe(({ branches, branch, comparedBranch }, previousState) => {
    if (comparedBranch === 0 || (branches === previousState.branches && branch === previousState.branch)) return;
    // End the comparison if the other branch was removed, or if undo made it the current branch.
    if (branch === comparedBranch || branches.every(({ id }) => id !== comparedBranch)) setState({ comparedBranch: 0 });
  });

  async function move(request: MoveRequest): Promise<boolean> {
    search.cancelSearch();
    const reply = await player.move(request);
    if (!reply?.error) return true;
    if (reply.error.message !== '') notices.show('problem', reply.error.message, 'transport');
    return false;
  }
  const change = (change: BranchChange) => move({ type: 'changeBranch', change });

  /** Removing a branch also removes its descendants, so a notice lists all removed branches. */
  async function remove(branch: BranchId): Promise<void> {
    const branchesBefore = getState().branches;
    if (!(await change({ op: 'remove', branch }))) return;
    const remainingIds = new Set(getState().branches.map(({ id }) => id));
    const removedIds = branchesBefore.map(({ id }) => id).filter((id) => !remainingIds.has(id));
    if (removedIds.length > 0) notices.show('info', branchesRemovedText(removedIds), 'branches');
  }

  function compareWith(branch: BranchId): void {
    const comparedBranch = branch === getState().branch ? 0 : branch;
    // The Inspect panel shows the differences.
    setState(comparedBranch === 0 ? { comparedBranch } : { comparedBranch, panelTab: 'inspect', panelOpen: true });
  }

  /** Shows the rejection, if there is one, and returns whether there was. */
  function showIfRejected(rejection: string): boolean {
    if (rejection !== '') notices.show('info', rejection, 'transport');
    return rejection !== '';
  }

  return {
    undo() {
      if (!showIfRejected(policy.whyNoUndo()) && !runs.undoNewRun()) void move({ type: 'undo' });
    },
    redo: () => void move({ type: 'redo' }),
    showBranch(branch) {
      const { branch: previousBranch, comparedBranch } = getState();
      // Switching to the other branch of a comparison swaps the two, so the comparison continues.
      if (branch === comparedBranch) setState({ comparedBranch: previousBranch });
      void change({ op: 'show', branch });
    },
    renameBranch: (branch, name) => void change({ op: 'rename', branch, name }),
    removeBranch: (branch) => void remove(branch),
    compareWith,
    async replayWith(whatIfChange, compare = false) {
      const { branch } = getState();
      if (showIfRejected(policy.whyNoCommand())) return;
      // `on` is the rule, option or read mode that the replay changes.
      if ((await move({ type: 'replayWith', on: whatIfChange })) && compare) compareWith(branch);
    },
    takeRandomEvent: () => void (showIfRejected(policy.whyNoCommand()) || move({ type: 'takeRandomChoice' })),
  };
}
