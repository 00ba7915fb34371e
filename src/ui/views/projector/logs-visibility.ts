/** Whether the projector view shows the logs. */
import { preferredViewOf } from '../../components/question/lesson-selectors.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { selectShowsQuestion } from './question-state.ts';

/** The logs are seen as soon as there are entries; beside a question or the bars of clients only if a lesson is about them. */
const wantsLogs = (state: State): boolean =>
  state.logs.longest > 0 &&
  ((!selectShowsQuestion(state) && state.verdict.clients === 0) ||
    (state.lesson !== null && preferredViewOf(state.lesson) === 'logs'));

/** Whether the logs are seen; space-time leaves no room for them. */
export const selectProjectorShowsLogs = (state: State): boolean =>
  state.dock === 'timeline' && (state.projectorLogs ?? wantsLogs(state));

export function toggleProjectorLogs(): void {
  const logs = !selectProjectorShowsLogs(useStore.getState());
  actions.setProjectorLogs(logs);
  if (logs) actions.setDock('timeline');
}
