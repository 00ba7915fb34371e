/** Decides whether the presentation shows the logs. */
import { preferredViewOf } from '../../components/question/lesson-selectors.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { selectShowsQuestion } from './question-state.ts';

/**
 * By default, the logs appear once they have entries. A question or client operations take their space, unless the
 * lesson step is about the logs.
 */
const showsLogsByDefault = (state: State): boolean =>
  state.logs.longestLogLength > 0 &&
  ((!selectShowsQuestion(state) && state.clientVerdict.clientCount === 0) ||
    (state.lesson !== null && preferredViewOf(state.lesson) === 'logs'));

/** The presenter's choice overrides the default. The space-time diagram leaves no room for the logs. */
export const selectProjectorShowsLogs = (state: State): boolean =>
  state.historyView === 'timeline' && (state.projectorLogsOverride ?? showsLogsByDefault(state));

export function toggleProjectorLogs(): void {
  const showsLogs = !selectProjectorShowsLogs(useStore.getState());
  actions.setProjectorLogs(showsLogs);
  if (showsLogs) actions.setHistoryView('timeline');
}
