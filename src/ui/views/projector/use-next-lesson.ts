import type { NextLesson } from '../../../content/lessons/next-lesson.ts';
import { type OpenLesson, useStore } from '../../store/index.ts';
import { findFollowingLesson, selectFollowedSequenceId } from '../../store/lessons/following-lesson.ts';
import { useLessonCatalog } from '../../components/question/use-lesson-catalog.ts';

/** Returns the lesson after `openLesson`, or undefined if that is null or the list of lessons hasn't loaded yet. */
export function useNextLesson(openLesson: OpenLesson | null): NextLesson | undefined {
  const needsSyllabus = openLesson !== null;
  const syllabus = useLessonCatalog(needsSyllabus);
  // The lesson plan or topic that the user is working through, which determines the order of the lessons.
  const sequenceId = useStore(selectFollowedSequenceId);
  return openLesson === null ? undefined : syllabus && findFollowingLesson(openLesson, syllabus, sequenceId);
}
