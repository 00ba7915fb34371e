/** Moves through the slides of the story in the reader. Only a story about timing plays from one slide to the next. */
import { isAboutTiming } from '../../../content/lessons/about-timing.ts';
import { playbackTargetFor } from '../../../content/lessons/player.ts';
import type { LessonAnswer } from '../../../content/lessons/types.ts';
import { currentLessonStep } from '../../components/question/lesson-selectors.ts';
import { actions, type OpenLesson, useStore } from '../../store/index.ts';
import { previousSlidePosition } from '../../store/presentation/slide-positions.ts';

/** Whether the run plays toward the slide, whose text is not true yet. */
export const isPlayingTowardSlide = ({ lesson, position }: OpenLesson): boolean =>
  playbackTargetFor(lesson, position).mode !== 'jump';

export const hasOpenQuestion = (story: OpenLesson): boolean =>
  currentLessonStep(story).question !== undefined && ['movingToStep', 'asking'].includes(story.position.phase);

export const isAtEnd = (story: OpenLesson): boolean =>
  story.position.step === story.lesson.steps.length - 1 && !isPlayingTowardSlide(story) && !hasOpenQuestion(story);

const plays = ({ reader }: OpenLesson): boolean =>
  isAboutTiming(reader!.source.run) && !useStore.getState().reducedMotion;

export function answerQuestion(story: OpenLesson, answer: LessonAnswer): void {
  actions.goToLessonPosition({ ...story.position, phase: plays(story) ? 'playingOutcome' : 'explaining', answer });
}

/** Does one thing: ends the animation, shows the answer, or goes on. */
export function goForward(story: OpenLesson): void {
  const { step, phase } = story.position;
  if (isPlayingTowardSlide(story)) actions.continueLesson();
  else if (hasOpenQuestion(story)) answerQuestion(story, { kind: 'classPoll' });
  else if (plays(story) && phase !== 'movingToStep') actions.continueLesson();
  else actions.goToLessonStep(step + 1);
}

export function goBack(story: OpenLesson): void {
  const position = previousSlidePosition(story);
  if (position !== null) actions.goToLessonPosition(position);
}
