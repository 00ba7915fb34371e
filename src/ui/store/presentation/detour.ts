/**
 * A detour lets a presenter leave the slides to experiment in the Playground (the main simulator page). Ending it
 * restores the same slide or run, no matter what the presenter changed in between.
 */
import type { LessonPlayer } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { RunSerializer } from '../lifecycle/run-serializer.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { Player } from '../playback/player.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { slidePosition } from './slide-positions.ts';
import { NOT_PRESENTING, type PresentationState } from './state.ts';

interface Dependencies {
  readonly store: SliceStore<ViewState & LessonState & PresentationState>;
  readonly notices: Pick<Notices, 'show'>;
  readonly player: Pick<Player, 'pause'>;
  readonly runSerializer: Pick<RunSerializer, 'getCurrent'>;
  readonly runs: Pick<Runs, 'switchTo'>;
  readonly lessons: LessonPlayer;
}

export function createDetour({ store, notices, player, runSerializer, runs, lessons }: Dependencies) {
  const { getState, setState } = store;

  function reopen(lesson: OpenLesson): Promise<string> {
    const { step, phase } = lesson.position;
    return lessons.open({ ...lesson, position: slidePosition(lesson, step, phase) }, 'keepHistoryEntry');
  }

  return {
    start(): void {
      player.pause();
      setState({ ...NOT_PRESENTING, placeToReturnTo: { lesson: getState().lesson, run: runSerializer.getCurrent() } });
      lessons.actions.leaveLesson();
    },
    async end(): Promise<void> {
      const { placeToReturnTo, embedded } = getState();
      if (placeToReturnTo === null) return;
      const { lesson, run } = placeToReturnTo;
      const pendingProblem = lesson
        ? reopen(lesson)
        : run && runs.switchTo(run, { playing: false, addHistoryEntry: false });
      setState({ placeToReturnTo: null, presenting: !embedded, dialog: 'none' });
      const problem = await pendingProblem;
      if (problem) notices.show('problem', problem);
    },
  };
}
