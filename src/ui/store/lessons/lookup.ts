/** Finds lessons and steps by the ids that links use. */
import type { Lesson } from '../../../content/lessons/types.ts';
import { closestMatch } from '../../../formats/scenario/values/suggestions.ts';
import { lessonText } from './text.ts';

export async function findLesson(id: string): Promise<{ readonly lesson: Lesson } | { readonly problem: string }> {
  const content = await import('../../../content/index.ts');
  const lesson = content.findLesson(id);
  if (lesson !== undefined) return { lesson };
  const ids = content.LESSONS.map(({ id }) => id);
  return { problem: lessonText.noLesson(id, closestMatch(id, ids)) };
}

/**
 * Returns the step to resume at. The user's actions in a task aren't saved, so after a task the lesson resumes at the
 * last step that sets the run's position itself.
 */
export function findResumeStep({ steps }: Lesson, stepIndex: number): number {
  const lastPositioningStep = steps.findLastIndex(
    // A step sets the position if it names a marker (`at`) or a run.
    (step, i) => i <= stepIndex && (step.at !== undefined || step.run !== undefined),
  );
  const restartStep = Math.max(lastPositioningStep, 0);
  return steps.slice(restartStep, stepIndex).some(({ task }) => task !== undefined) ? restartStep : stepIndex;
}

/** Falls back to the first step if `id` is '' or unknown. An unknown id also sets `problem`. */
export function findStep({ steps }: Lesson, id: string): { readonly at: number; readonly problem: string } {
  const ids = steps.map((step) => step.id);
  const stepIndex = ids.indexOf(id);
  return {
    at: Math.max(stepIndex, 0),
    problem: stepIndex < 0 && id !== '' ? lessonText.noStep(id, closestMatch(id, ids)) : '',
  };
}
