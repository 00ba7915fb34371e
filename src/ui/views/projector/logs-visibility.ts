/** Decides whether the presenter controls the run, and whether the live views include the logs. */
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { actions, type State, useStore } from '../../store/index.ts';

/** The presenter controls the run if there is no lesson, or if its step has a task. */
export const selectPresenterControlsRun = ({ lesson }: State): boolean =>
  lesson === null || (lesson.position.phase !== 'ended' && currentLessonStep(lesson).task !== undefined);

/** By default, the logs appear once they have entries, unless the run has clients, whose rows need the space. */
const showsLogsByDefault = ({ logs, clientVerdict }: State): boolean =>
  logs.longestLogLength > 0 && clientVerdict.clientCount === 0;

/** The presenter's choice overrides the default. The space-time diagram leaves no room for the logs. */
export const selectProjectorShowsLogs = (state: State): boolean =>
  state.historyView === 'timeline' && (state.projectorLogsOverride ?? showsLogsByDefault(state));

export function toggleProjectorLogs(): void {
  const showsLogs = !selectProjectorShowsLogs(useStore.getState());
  actions.setProjectorLogs(showsLogs);
  if (showsLogs) actions.setHistoryView('timeline');
}
