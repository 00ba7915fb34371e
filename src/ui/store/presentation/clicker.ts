/** Handles a clicker press: goes to the next or previous lesson step, or key event if no lesson is open. */
import type { LessonActions } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { TimeSearchActions } from '../playback/time-search.ts';
import type { RunState } from '../run/state.ts';

export type ClickerLessonAction =
  | 'goToPreviousLessonStep'
  | 'continueLesson'
  | 'goToLessonStep'
  | 'submitObservation'
  | 'revealAnswer'
  | 'skipTask';

type ClickerActions = Pick<LessonActions, ClickerLessonAction> &
  Pick<TimeSearchActions, 'nextKeyEvent' | 'previousKeyEvent'> & {
    /** Opens the lesson that comes after `lesson`. */
    openNextLesson(lesson: OpenLesson): void;
  };

export function pressClicker(
  { lesson, playing }: Pick<RunState & LessonState, 'lesson' | 'playing'>,
  actions: ClickerActions,
  direction: 1 | -1,
): void {
  if (lesson === null) return direction === 1 ? actions.nextKeyEvent() : actions.previousKeyEvent();
  if (direction === -1) return actions.goToPreviousLessonStep();
  advanceLesson(lesson, playing, actions);
}

function advanceLesson(openLesson: OpenLesson, playing: boolean, actions: ClickerActions): void {
  const { lesson, position } = openLesson;
  switch (position.phase) {
    case 'reading':
    case 'explaining':
      return actions.continueLesson();
    case 'doingTask':
      return actions.skipTask();
    case 'asking':
      return actions.revealAnswer();
    case 'observing': {
      // The presenter describes the outcome to the class, so submit the correct observation.
      const options = lesson.steps[position.step]?.question?.observationQuestion?.answers ?? [];
      return actions.submitObservation(options.findIndex(({ right }) => right === true));
    }
    // A press on the way to a step jumps to that step.
    case 'movingToStep':
      return actions.goToLessonStep(position.step);
    case 'ended':
      return actions.openNextLesson(openLesson);
    // The outcome can't be skipped, but a press resumes it after a pause.
    case 'watching':
    case 'replaying':
      return playing ? undefined : actions.continueLesson();
  }
}
