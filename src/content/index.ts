/** The lessons and the quiz. The page loads them together, the first time that it needs either. */
export { findLesson, LESSONS, LESSON_PLANS, SYLLABUS_TOPICS } from './lessons/index.ts';
export { QUIZ } from './quiz/index.ts';
export { PROOF_CAPTIONS } from './quiz/proof-captions.ts';
