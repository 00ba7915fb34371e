import { findNextLesson, type NextLesson } from '../../../content/lessons/next-lesson.ts';
import type { OpenLesson } from './state.ts';
import type { Syllabus } from './syllabus.ts';

/** Returns the next part of the open plan. Without one, `planId` names the ready-made plan that a student follows. */
export function findFollowingLesson({ lesson, plan }: OpenLesson, syllabus: Syllabus, planId: string): NextLesson {
  if (plan === undefined) return findNextLesson(syllabus, lesson.id, planId);
  const { source, lessons, part } = plan;
  return { next: lessons[part + 1] ?? null, plan: { title: source.title, position: part + 1, total: lessons.length } };
}
