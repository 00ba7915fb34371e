/** Moves between the futures of the run, undo and redo among them. */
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
  /** A branch from the same start with this rule, option or way of reading, all else the same; `compare`: beside the one left. */
  replayWith(on: WhatIfSwitch, compare?: boolean): void;
  /** 0 ends the comparison. */
  compareWith(branch: BranchId): void;
  /** The manual clock's dice. */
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

  subscribe(({ branches, branch, comparedBranch }, before) => {
    if (comparedBranch === 0 || (branches === before.branches && branch === before.branch)) return;
    // Who returns to the other one, by undo, has it before him.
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

  /** Those that come from it go with it, so what went is said. */
  async function remove(branch: BranchId): Promise<void> {
    const before = getState().branches;
    if (!(await change({ op: 'remove', branch }))) return;
    const left = new Set(getState().branches.map(({ id }) => id));
    const gone = before.map(({ id }) => id).filter((id) => !left.has(id));
    if (gone.length > 0) notices.show('info', branchesRemovedText(gone), 'branches');
  }

  function compareWith(branch: BranchId): void {
    const comparedBranch = branch === getState().branch ? 0 : branch;
    // What differs is told there.
    setState(comparedBranch === 0 ? { comparedBranch } : { comparedBranch, panelTab: 'inspect', panelOpen: true });
  }

  /** Says what is refused. */
  function isRefused(refused: string): boolean {
    if (refused !== '') notices.show('info', refused, 'transport');
    return refused !== '';
  }

  return {
    undo() {
      if (!isRefused(policy.whyNoUndo()) && !runs.undoNewRun()) void move({ type: 'undo' });
    },
    redo: () => void move({ type: 'redo' }),
    showBranch(branch) {
      const { branch: before, comparedBranch } = getState();
      // Who looks at the other one of two that are compared still compares them.
      if (branch === comparedBranch) setState({ comparedBranch: before });
      void change({ op: 'show', branch });
    },
    renameBranch: (branch, name) => void change({ op: 'rename', branch, name }),
    removeBranch: (branch) => void remove(branch),
    compareWith,
    async replayWith(on, compare = false) {
      const { branch } = getState();
      if (isRefused(policy.whyNoCommand())) return;
      if ((await move({ type: 'replayWith', on })) && compare) compareWith(branch);
    },
    takeRandomEvent: () => void (isRefused(policy.whyNoCommand()) || move({ type: 'takeRandomChoice' })),
  };
}
