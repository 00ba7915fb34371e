import { expect, test } from 'vitest';
import { LESSONS, tour } from './index.ts';
import { loadLesson } from './loader.ts';

test('a lesson that is loaded by itself equals the one in the syllabus, and an unknown id loads nothing', async () => {
  for (const lesson of [tour, ...LESSONS]) expect(await loadLesson(lesson.id), lesson.id).toEqual(lesson);
  expect(await loadLesson('figure-9')).toBeUndefined();
});
