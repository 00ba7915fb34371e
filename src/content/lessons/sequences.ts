/** The lessons of the core course and of each topic, in order. */
import { CORE_COURSE_ID, type LessonsAndPlans } from './next-lesson.ts';
import type { Lesson, LessonPlan, SyllabusTopicId } from './types.ts';

/** The lesson plan that a new student follows, with its lessons looked up. */
export interface CoreCourse extends LessonPlan {
  readonly lessons: readonly Lesson[];
}

export function coreCourseOf({ lessons, plans }: LessonsAndPlans): CoreCourse {
  const plan = plans.find(({ id }) => id === CORE_COURSE_ID)!;
  return { ...plan, lessons: plan.lessonIds.flatMap((id) => lessons.filter((lesson) => lesson.id === id)) };
}

/** Returns a topic's lessons, except for the optional ones that review another lesson. */
export const mainLessonsOf = ({ lessons }: LessonsAndPlans, topicId: SyllabusTopicId): readonly Lesson[] =>
  lessons.filter(({ topic, reviewOf }) => topic === topicId && reviewOf === undefined);
