/**
 * The quiz, which the page loads the first time that it needs it. A demonstration caption describes the simulated run
 * that demonstrates an answer.
 */
export { QUIZ } from './quiz/index.ts';
export { DEMONSTRATION_CAPTIONS } from './quiz/demonstration-captions.ts';
