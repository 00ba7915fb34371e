/** The lessons and the quiz. The page loads them together, the first time that it needs either. */
export { findLesson, LESSONS, PLAYLISTS, SYLLABUS_PARTS } from './lessons/index.ts';
export { QUIZ } from './quiz/index.ts';
