import {
  findNextLesson,
  findSequenceId,
  type LessonsAndPlans,
  type NextLesson,
} from '../../../content/lessons/next-lesson.ts';
import type { LessonState, OpenLesson } from './state.ts';
import type { LessonCatalog } from './syllabus.ts';

/** Returns the next lesson of the open plan, or otherwise of the ready-made plan or topic that `planId` names. */
export function findFollowingLesson({ lesson, plan }: OpenLesson, syllabus: LessonCatalog, planId: string): NextLesson {
  if (plan === undefined) return findNextLesson(syllabus, lesson.id, planId);
  const { source, lessons, part } = plan;
  return { next: lessons[part + 1] ?? null, plan: { title: source.title, position: part + 1, total: lessons.length } };
}

/**
 * A sequence is a ready-made plan or a topic. Returns the id of the one that the student follows after opening a lesson
 * without choosing a sequence.
 */
export function findContinuingSequenceId(
  { lesson: openLesson, progress: { plan: followedSequenceId = '' } }: LessonState,
  syllabus: LessonsAndPlans,
  lessonId: string,
): string {
  if (openLesson?.position.phase !== 'ended') return findSequenceId(syllabus, lessonId, followedSequenceId);
  const { id: endedLessonId, topic } = openLesson.lesson;
  const { next, plan } = findNextLesson(syllabus, endedLessonId, followedSequenceId);
  const isPlanOver = plan !== null && next === null;
  if (next?.id !== lessonId) return findSequenceId(syllabus, lessonId, isPlanOver ? '' : followedSequenceId);
  const sequenceId = findSequenceId(syllabus, endedLessonId, followedSequenceId);
  return sequenceId === topic ? next.topic : sequenceId;
}
