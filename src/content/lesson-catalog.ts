/**
 * The lessons, and the ready-made plans that select some of them for a class. The page loads them together, the first
 * time that it needs a lesson.
 */
export { findLesson, LESSONS, LESSON_PLANS, SYLLABUS_TOPICS } from './lessons/index.ts';
