/** The logs that the first question is about, as they are when it is asked. */
import { runNameOfStep } from '../../../content/lessons/player.ts';
import {
  actions,
  isStepOnBranch,
  type Moment,
  type OpenLesson,
  countEventsSharedWithScenario,
  type State,
  useStore,
} from '../../store/index.ts';
import type { PrintedLogsState } from './PrintedLogs.tsx';

/** When the first question is asked; null where the page cannot go there, or another future is shown. */
export function firstQuestionMoment(state: State): Moment | null {
  const { lesson, scenario, end, hold } = state;
  if (lesson) return isToCome(lesson) ? hold : null;
  const step = scenario?.story.find(({ question }) => question !== null);
  const most = Math.min(end.events, countEventsSharedWithScenario(state));
  return step && step.moment.events <= most && isStepOnBranch(state, step) ? step.moment : null;
}

/** Whether what is held back begins with the first question of the lesson. */
function isToCome({ lesson, position: { step, phase } }: OpenLesson): boolean {
  const first = lesson.steps.findIndex(({ question }) => question !== undefined);
  return (
    step <= first &&
    (phase === 'reading' || phase === 'asking') &&
    runNameOfStep(lesson, step) === runNameOfStep(lesson, first)
  );
}

export const isAtMoment = ({ events, clock }: Pick<State, 'events' | 'clock'>, moment: Moment): boolean =>
  events === moment.events && clock === moment.now;

/** Goes there, looks, and comes back. */
export async function fetchLogsAt(moment: Moment): Promise<PrintedLogsState | null> {
  const before = useStore.getState();
  if (isAtMoment(before, moment)) return before;
  await goTo(moment);
  const there = useStore.getState();
  await goTo({ events: before.events, now: before.clock });
  if (before.playing) actions.play();
  return isAtMoment(there, moment) ? there : null;
}

/** Resolves once the page shows another moment, or nothing answers any more. */
function goTo(moment: Moment): Promise<void> {
  const { jumps } = useStore.getState();
  return new Promise((resolve) => {
    const leave = useStore.subscribe((state) => {
      if (state.jumps === jumps && state.phase === 'ready') return;
      leave();
      resolve();
    });
    actions.seekMoment(moment);
  });
}
