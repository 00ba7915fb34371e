/** Handles clicker presses: goes to the next or previous slide, or key event if no lesson is open. */
import type { LessonPlayer } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { TimeSearchActions } from '../playback/time-search.ts';
import type { Polls } from '../poll/instructor/polls.ts';
import { countRounds, previousAsksAgain } from '../poll/instructor/rounds.ts';
import { selectClosesRound, selectQuestion } from '../poll/instructor/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { isOnLastSlide, previousSlidePosition } from './slide-positions.ts';

interface Dependencies {
  readonly store: SliceStore<ViewState & LessonState>;
  readonly lessons: LessonPlayer;
  readonly polls: Polls;
  readonly search: Pick<TimeSearchActions, 'nextKeyEvent' | 'previousKeyEvent'>;
}

export interface Clicker {
  /** Does one thing: finishes an animation, closes a round, reveals an answer, or goes on to the next slide. */
  next(): void | Promise<void>;
  /** Goes back one slide, except after a question's first round, where it asks the question again. */
  previous(): void;
  reveal(): void;
}

export function createClicker(
  { store, lessons, search, polls }: Dependencies,
  openNextLesson: (currentLesson: OpenLesson) => Promise<void>,
): Clicker {
  function reveal(): void {
    if (store.getState().lesson?.position.phase !== 'asking') return;
    polls.actions.closeRound();
    // The lesson's own panel shows the last round if the presenter exits on the answer.
    const question = selectQuestion(polls.store.getState());
    const counts = question && countRounds(question).at(-1);
    counts?.forEach((count, option) => lessons.actions.setHandCount(option, count));
    lessons.actions.revealAnswer();
  }

  return {
    reveal,
    next() {
      const { lesson, embedded } = store.getState();
      if (lesson === null) return search.nextKeyEvent();
      // An embed shows only the lesson that its author chose.
      if (embedded && isOnLastSlide(lesson)) return;
      switch (lesson.position.phase) {
        case 'doingTask':
          return lessons.actions.skipTask();
        case 'asking':
          return selectClosesRound(polls.store.getState()) ? polls.actions.closeRound() : reveal();
        case 'ended':
          return openNextLesson(lesson);
        default:
          return lessons.actions.continueLesson();
      }
    },
    previous() {
      const { lesson } = store.getState();
      if (lesson === null) return search.previousKeyEvent();
      const pollState = polls.store.getState();
      if (pollState.isAsking && previousAsksAgain(selectQuestion(pollState))) return polls.actions.askAgain();
      const position = previousSlidePosition(lesson);
      if (position !== null) lessons.jumpTo(position);
    },
  };
}
