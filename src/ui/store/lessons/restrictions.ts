/** What is refused while a lesson is open: why nothing may be done, or undone, now; '' where all may. */
import type { LessonPhase } from '../../../content/lessons/player.ts';
import { countUserCommands } from '../run/story.ts';
import type { State } from '../state.ts';
import { lessonText } from './text.ts';

/** A question is answered before, not by trying. */
const PREDICTING: readonly LessonPhase[] = ['asking', 'watching', 'observing', 'replaying'];

export function whyNoCommand({ lesson, presenting }: State): string {
  if (lesson === null || !PREDICTING.includes(lesson.standing.phase)) return '';
  // In front of a class nothing is locked in.
  return presenting ? lessonText.revealFirst : lessonText.predictFirst;
}

/** What the lesson tells is not the reader's to undo. */
export const whyNoUndo = ({ lesson, scenario, run }: State): string =>
  lesson !== null && countUserCommands(scenario?.acts ?? [], run?.commands ?? []) === 0
    ? lessonText.nothingOfYours
    : '';
