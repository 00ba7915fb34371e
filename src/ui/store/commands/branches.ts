/** Moves between the futures of the run, undo and redo among them. */
import { branchesRemovedText } from '../../../narration/index.ts';
import type { BranchId, WhatIfSwitch } from '../../../history/index.ts';
import type { BranchChange } from '../../../workers/simulation/frame/types.ts';
import { whyNoCommand, whyNoUndo } from '../lessons/restrictions.ts';
import type { Parts } from '../parts.ts';
import type { MoveRequest } from '../playback/player.ts';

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
  randomChoice(): void;
}

export function createBranches(parts: Parts): BranchActions {
  const { getState, setState, subscribe } = parts.store;

  subscribe(({ branches, branch, comparing }, before) => {
    if (comparing === 0 || (branches === before.branches && branch === before.branch)) return;
    // Who returns to the other one, by undo, has it before him.
    if (branch === comparing || branches.every(({ id }) => id !== comparing)) setState({ comparing: 0 });
  });

  async function move(question: MoveRequest): Promise<boolean> {
    parts.actions.cancelSearch();
    const answer = await parts.player.move(question);
    if (answer?.type !== 'failed') return true;
    if (answer.problem.message !== '') parts.notices.say('problem', answer.problem.message, 'transport');
    return false;
  }
  const change = (change: BranchChange) => move({ type: 'branch', change });

  /** Those that come from it go with it, so what went is said. */
  async function remove(branch: BranchId): Promise<void> {
    const before = getState().branches;
    if (!(await change({ op: 'remove', branch }))) return;
    const left = new Set(getState().branches.map(({ id }) => id));
    const gone = before.map(({ id }) => id).filter((id) => !left.has(id));
    if (gone.length > 0) parts.notices.say('info', branchesRemovedText(gone), 'branches');
  }

  function compareWith(branch: BranchId): void {
    const comparing = branch === getState().branch ? 0 : branch;
    // What differs is told there.
    setState(comparing === 0 ? { comparing } : { comparing, panelTab: 'inspect', panelOpen: true });
  }

  /** Says what is refused. */
  function isRefused(refused: string): boolean {
    if (refused !== '') parts.notices.say('info', refused, 'transport');
    return refused !== '';
  }

  return {
    undo() {
      if (!isRefused(whyNoUndo(getState())) && !parts.runs.undoNewRun()) void move({ type: 'undo' });
    },
    redo: () => void move({ type: 'redo' }),
    showBranch(branch) {
      const { branch: before, comparing } = getState();
      // Who looks at the other one of two that are compared still compares them.
      if (branch === comparing) setState({ comparing: before });
      void change({ op: 'show', branch });
    },
    renameBranch: (branch, name) => void change({ op: 'rename', branch, name }),
    removeBranch: (branch) => void remove(branch),
    compareWith,
    async replayWith(on, compare = false) {
      const { branch } = getState();
      if (isRefused(whyNoCommand(getState()))) return;
      if ((await move({ type: 'replayWith', on })) && compare) compareWith(branch);
    },
    randomChoice: () => void (isRefused(whyNoCommand(getState())) || move({ type: 'randomChoice' })),
  };
}
