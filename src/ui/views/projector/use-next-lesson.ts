import type { NextLesson } from '../../../content/lessons/next-lesson.ts';
import { type OpenLesson, useStore } from '../../store/index.ts';
import { findFollowingLesson } from '../../store/lessons/following-lesson.ts';
import { useSyllabus } from '../../components/question/use-syllabus.ts';

/** Returns the lesson that follows the open one, or undefined until the syllabus has loaded. Null loads nothing. */
export function useNextLesson(openLesson: OpenLesson | null): NextLesson | undefined {
  const syllabus = useSyllabus(openLesson !== null);
  const planId = useStore(({ progress }) => progress.plan ?? '');
  return openLesson === null ? undefined : syllabus && findFollowingLesson(openLesson, syllabus, planId);
}
