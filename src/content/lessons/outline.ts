/**
 * The syllabus without the contents of its lessons, so that an open lesson can show its place and name the next lesson
 * without downloading the others. `outline.test.ts` generates `outline.json` from the lessons.
 */
import type { LessonsAndPlans } from './next-lesson.ts';
import outlineJson from './outline.json?raw';
import { createLessonPlans } from './plans.ts';
import type { LessonListing } from './types.ts';

const lessons = JSON.parse(outlineJson) as readonly LessonListing[];

export const SYLLABUS_OUTLINE: LessonsAndPlans<LessonListing> = { lessons, plans: createLessonPlans(lessons) };
