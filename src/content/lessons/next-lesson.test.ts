import { expect, test } from 'vitest';
import { findNextLesson, TOUR_ID } from './next-lesson.ts';
import { LESSONS, PLAYLISTS } from './index.ts';

const course = { lessons: LESSONS, playlists: PLAYLISTS };
const [plan] = PLAYLISTS;

test('follows the order of the active plan, and returns no lesson after its last one', () => {
  const path = plan!.lessons.map((id) => findNextLesson(course, id, plan!.id));
  expect(path.map(({ next }) => next?.id ?? '')).toEqual([...plan!.lessons.slice(1), '']);
  expect(path[1]!.plan).toEqual({ title: plan!.title, position: 2, total: plan!.lessons.length });
});

test('follows the syllabus if no plan is active or the lesson is not in the plan', () => {
  const [first] = plan!.lessons;
  const after = LESSONS[LESSONS.findIndex(({ id }) => id === first) + 1];
  expect(findNextLesson(course, first!, '')).toEqual({ next: after, plan: null });
  const other = LESSONS.findIndex(({ id }) => !plan!.lessons.includes(id));
  expect(findNextLesson(course, LESSONS[other]!.id, plan!.id)).toEqual({ next: LESSONS[other + 1], plan: null });
  expect(findNextLesson(course, LESSONS.at(-1)!.id, '').next).toBeNull();
  expect(findNextLesson(course, TOUR_ID, '').next).toBe(LESSONS[0]);
  expect(findNextLesson(course, 'a scenario', '').next).toBeNull();
});
