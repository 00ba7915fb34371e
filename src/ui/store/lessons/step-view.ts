/** Shows the views that a lesson's step asks for, and restores the user's own choice of views afterward. */
import { viewOfStep } from '../../../content/lessons/player.ts';
import type { Lesson } from '../../../content/lessons/types.ts';
import type { BranchActions } from '../commands/branches.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';

export interface StepView {
  /** Also clears the selection and ends any branch comparison, because both belong to the previous step. */
  show(lesson: Lesson, step: number): void;
  restore(): void;
}

export function createStepView(
  { getState, setState }: SliceStore<ViewState>,
  branchActions: Pick<BranchActions, 'compareWithBranch'>,
): StepView {
  let userViews: Pick<ViewState, 'historyView' | 'isTimelineExpanded' | 'singleView'> | null = null;
  let hasOpenedTimeline = false;
  return {
    show(lesson, step) {
      const { historyView, isTimelineExpanded, singleView, comparedBranch } = getState();
      userViews ??= { historyView, isTimelineExpanded, singleView };
      const view = viewOfStep(lesson, step);
      const { opensTimeline = false } = lesson.steps[step]!;
      setState({
        historyView: view === 'spaceTime' ? 'spaceTime' : 'timeline',
        singleView: view === 'logs' ? 'logs' : 'cluster',
        selection: { kind: 'none' },
        ...((opensTimeline || hasOpenedTimeline) && {
          isTimelineExpanded: opensTimeline || userViews.isTimelineExpanded,
        }),
      });
      hasOpenedTimeline = opensTimeline;
      if (comparedBranch !== 0) branchActions.compareWithBranch(0);
    },
    restore() {
      if (userViews !== null) setState(userViews);
      userViews = null;
      hasOpenedTimeline = false;
    },
  };
}
