/** Handles clicker presses: goes to the next or previous slide, or key event if no lesson is open. */
import type { LessonPlayer } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { TimeSearchActions } from '../playback/time-search.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { isOnLastSlide, previousSlidePosition } from './slide-positions.ts';

interface Dependencies {
  readonly store: SliceStore<ViewState & LessonState>;
  readonly lessons: LessonPlayer;
  readonly search: Pick<TimeSearchActions, 'nextKeyEvent' | 'previousKeyEvent'>;
}

export interface Clicker {
  /** Does one thing: finishes an animation, reveals an answer, or goes on to the next slide. */
  next(): void | Promise<void>;
  previous(): void;
}

export function createClicker(
  { store, lessons, search }: Dependencies,
  openNextLesson: (currentLesson: OpenLesson) => Promise<void>,
): Clicker {
  return {
    next() {
      const { lesson, embedded } = store.getState();
      if (lesson === null) return search.nextKeyEvent();
      // An embed shows only the lesson that its author chose.
      if (embedded && isOnLastSlide(lesson)) return;
      switch (lesson.position.phase) {
        case 'doingTask':
          return lessons.actions.skipTask();
        case 'asking':
          return lessons.actions.revealAnswer();
        case 'ended':
          return openNextLesson(lesson);
        default:
          return lessons.actions.continueLesson();
      }
    },
    previous() {
      const { lesson } = store.getState();
      if (lesson === null) return search.previousKeyEvent();
      const position = previousSlidePosition(lesson);
      if (position !== null) lessons.jumpTo(position);
    },
  };
}
