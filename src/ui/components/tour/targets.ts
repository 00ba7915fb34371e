/** Finds the control that a step of the tour points at. */
import type { TourTarget } from '../../../content/lessons/types.ts';
import type { ServerState, State } from '../../store/index.ts';
import { currentLessonStep } from '../question/lesson-selectors.ts';

const control = (name: string): string => `[data-tour="${name}"]`;

/**
 * Selects the CSS selectors of the elements to point at, one per line, or '' for none. The first visible element wins,
 * because a layout may keep a control in a menu.
 */
export function selectTourTargets(state: State): string {
  const { lesson, dialog, page } = state;
  if (lesson === null || dialog !== 'none' || page !== 'run') return '';
  const { highlightedControl } = currentLessonStep(lesson);
  if (highlightedControl === undefined || lesson.position.phase !== 'doingTask') return '';
  return selectorsOf(highlightedControl, state).join('\n');
}

function selectorsOf(target: TourTarget, state: State): readonly string[] {
  switch (target) {
    case 'play':
      return state.playing ? [] : ['#play'];
    case 'leader':
      return serverThenCrashButton(state, ({ role, status }) => role === 'leader' && status === 'up');
    case 'crashedServer':
      return serverThenCrashButton(state, ({ status }) => status === 'down');
    case 'write':
      // Once the write is sent, the user only has to watch.
      return state.playing ? [] : state.clientOperations.length > 0 ? ['#play'] : [control('write'), control('tools')];
  }
}

/** Points at the server until it is selected, and then at the button that crashes or restarts it. */
function serverThenCrashButton({ servers, selection }: State, matches: (server: ServerState) => boolean): string[] {
  const server = servers.slice(1).find(matches);
  if (server === undefined) return [];
  const isSelected = selection.kind === 'server' && selection.server === server.id;
  return [isSelected ? control('crash') : `[data-target="server ${server.id}"]`];
}
