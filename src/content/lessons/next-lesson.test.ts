import { expect, test } from 'vitest';
import { findNextLesson, TOUR_ID } from './next-lesson.ts';
import { LESSONS, LESSON_PLANS } from './index.ts';

// A plan is an ordered selection of lessons, and the plan id '' means that no plan is active. `TOUR_ID` is the
// two-minute tour, which precedes the syllabus.
const course = { lessons: LESSONS, plans: LESSON_PLANS };
const [plan] = LESSON_PLANS;

test('follows the order of the active plan, and returns no lesson after its last one', () => {
  const results = plan!.lessonIds.map((id) => findNextLesson(course, id, plan!.id));
  expect(results.map(({ next }) => next?.id ?? '')).toEqual([...plan!.lessonIds.slice(1), '']);
  expect(results[1]!.plan).toEqual({ title: plan!.title, position: 2, total: plan!.lessonIds.length });
});

test('follows the syllabus if no plan is active or the lesson is not in the plan', () => {
  const [firstLessonId] = plan!.lessonIds;
  const followingLesson = LESSONS[LESSONS.findIndex(({ id }) => id === firstLessonId) + 1];
  expect(findNextLesson(course, firstLessonId!, '')).toEqual({ next: followingLesson, plan: null });
  const indexOutsidePlan = LESSONS.findIndex(({ id }) => !plan!.lessonIds.includes(id));
  expect(findNextLesson(course, LESSONS[indexOutsidePlan]!.id, plan!.id)).toEqual({
    next: LESSONS[indexOutsidePlan + 1],
    plan: null,
  });
  expect(findNextLesson(course, LESSONS.at(-1)!.id, '').next).toBeNull();
  expect(findNextLesson(course, TOUR_ID, '').next).toBe(LESSONS[0]);
  expect(findNextLesson(course, 'a scenario', '').next).toBeNull();
});
