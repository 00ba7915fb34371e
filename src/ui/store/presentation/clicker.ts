/** One press of a clicker: to the next step of a lesson or, without one, to the next key event; likewise back. */
import type { LessonActions } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { SearchActions } from '../playback/time-search.ts';
import type { RunState } from '../run/state.ts';

export type ClickerLessonAction =
  | 'backInLesson'
  | 'continueLesson'
  | 'goToLessonStep'
  | 'submitObservation'
  | 'revealAnswer'
  | 'skipTask';

type ClickerActions = Pick<LessonActions, ClickerLessonAction> &
  Pick<SearchActions, 'nextKeyEvent' | 'previousKeyEvent'> & {
    /** The lesson that comes after this one. */
    openNextLesson(lesson: OpenLesson): void;
  };

export function pressClicker(
  { lesson, playing }: Pick<RunState & LessonState, 'lesson' | 'playing'>,
  actions: ClickerActions,
  direction: 1 | -1,
): void {
  if (lesson === null) return direction === 1 ? actions.nextKeyEvent() : actions.previousKeyEvent();
  if (direction === -1) return actions.backInLesson();
  forward(lesson, playing, actions);
}

function forward(open: OpenLesson, playing: boolean, actions: ClickerActions): void {
  const { lesson, position } = open;
  switch (position.phase) {
    case 'reading':
    case 'explaining':
      return actions.continueLesson();
    case 'doing':
      return actions.skipTask();
    case 'asking':
      return actions.revealAnswer();
    case 'observing': {
      // The class has seen it: whoever speaks says what it was.
      const options = lesson.steps[position.step]?.question?.observation?.answers ?? [];
      return actions.submitObservation(options.findIndex(({ right }) => right === true));
    }
    // A second press on the way arrives at once.
    case 'going':
      return actions.goToLessonStep(position.step);
    case 'ended':
      return actions.openNextLesson(open);
    // What decides is watched; who has stopped it to look goes on.
    case 'watching':
    case 'replaying':
      return playing ? undefined : actions.continueLesson();
  }
}
