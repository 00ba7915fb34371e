/** Lessons and steps by what a link calls them. */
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
 * Where to go on from a step: what the reader has done with his own hands cannot be had again, so from the step before
 * that.
 */
export function findResumeStep({ steps }: Lesson, at: number): number {
  const stands = steps.findLastIndex((step, i) => i <= at && (step.at !== undefined || step.run !== undefined));
  const put = Math.max(stands, 0);
  return steps.slice(put, at).some(({ task }) => task !== undefined) ? put : at;
}

/** The start for '' and for what is no step, which is said. */
export function findStep({ steps }: Lesson, id: string): { readonly at: number; readonly problem: string } {
  const ids = steps.map((step) => step.id);
  const at = ids.indexOf(id);
  return { at: Math.max(at, 0), problem: at < 0 && id !== '' ? lessonText.noStep(id, closestMatch(id, ids)) : '' };
}
