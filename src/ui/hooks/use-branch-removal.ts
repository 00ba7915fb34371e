import { type RefObject, useEffect, useRef } from 'react';
import { recoverFocus } from '../kit/controls/index.ts';
import { actions, type BranchId, type State, useStore } from '../store/index.ts';

const selectBranches = (state: State) => state.branches;

/**
 * Returns a function that removes a branch. Afterward, the focus moves to the current branch in `list`, or back to the
 * page if the list is gone.
 */
export function useBranchRemoval(list: RefObject<HTMLElement | null>): (branch: BranchId) => void {
  const branches = useStore(selectBranches);
  const removed = useRef(0);
  useEffect(() => {
    if (removed.current === 0 || branches.some(({ id }) => id === removed.current)) return;
    removed.current = 0;
    list.current?.querySelector<HTMLElement>('[data-shown] button')?.focus();
  }, [branches, list]);
  // Removing the second-to-last branch may unmount the list itself.
  useEffect(() => () => void (removed.current !== 0 && recoverFocus()), []);
  return (branch) => {
    removed.current = branch;
    actions.removeBranch(branch);
  };
}
