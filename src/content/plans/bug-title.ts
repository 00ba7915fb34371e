import type { Lesson, LessonStep } from '../lessons/types.ts';
import type { RealBug } from '../real-bugs/index.ts';

/** In a plan, a real bug opens with a slide that has its title, its summary and its report. */
export function withBugTitle(lesson: Lesson, bug: RealBug, skippedSteps: readonly string[] = []): Lesson {
  if (lesson.steps.every(({ id }) => skippedSteps.includes(id))) return lesson;
  const caption = `${bug.whatWentWrong} Report: ${bug.reportUrl.replace('https://', '')}`;
  const titleStep: LessonStep = {
    id: 'title',
    text: caption,
    startMarker: 'start',
    slide: { headline: bug.title, caption, focus: { views: ['cluster'] } },
  };
  return { ...lesson, steps: [titleStep, ...lesson.steps] };
}
