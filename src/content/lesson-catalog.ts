/**
 * All lessons, and the ready-made plans that select some of them for a class. The page loads them to list, search or
 * present lessons. To open one lesson, it uses `lessons/loader.ts` instead.
 */
export { LESSONS, LESSON_PLANS, SYLLABUS_TOPICS } from './lessons/index.ts';
