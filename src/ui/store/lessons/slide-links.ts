/** Names a story's slides in links. A turning point is named by its moment, because a later version may find others. */
import { markerOfStep, runNameOfStep } from '#content/lessons/player.ts';
import { type LinkedSlide, writeSlideLink } from '#formats/link/slide-link.ts';
import type { OpenLesson } from './state.ts';

export type LoadedStory = Pick<OpenLesson, 'lesson' | 'runs'>;

const eventCountsOf = ({ lesson, runs }: LoadedStory): readonly number[] =>
  lesson.steps.map((_, step) => runs[runNameOfStep(lesson, step)]!.momentOf(markerOfStep(lesson, step))!.events);

export function linkToStep(firstSlideLink: string, story: LoadedStory, step: number): string {
  if (!story.lesson.tellsTurningPoints || step === 0) return writeSlideLink(firstSlideLink, step + 1);
  const counts = eventCountsOf(story);
  // Another ending goes back in time, so the search for its slide starts after the slides that it would stop at.
  const firstStep = counts.findLastIndex((count, i) => i < step && count >= counts[step]!) + 1;
  return writeSlideLink(firstSlideLink, firstStep + 1, counts[step]);
}

export function findLinkedStep(story: LoadedStory, { slide, event = 0 }: LinkedSlide): number {
  const step = eventCountsOf(story).findIndex((count, i) => i >= slide - 1 && count >= event);
  return step < 0 ? story.lesson.steps.length - 1 : step;
}

/** Returns the step of `story` that has the moment of a slide of `other`, which tells the same runs. */
export function findStepLike(story: LoadedStory, other: LoadedStory, slide: number): number {
  const otherStep = findLinkedStep(other, { slide });
  const otherRun = runNameOfStep(other.lesson, otherStep);
  const run = otherRun in story.runs ? otherRun : runNameOfStep(story.lesson, 0);
  const [counts, event] = [eventCountsOf(story), eventCountsOf(other)[otherStep]!];
  const steps = [...counts.keys()].filter((step) => runNameOfStep(story.lesson, step) === run);
  return steps.find((step) => counts[step]! >= event) ?? steps.at(-1) ?? 0;
}
