/**
 * The quiz, with the lessons that list its items. The page loads this the first time that it needs the quiz. A proof
 * caption describes the simulated run that demonstrates an answer.
 */
export { LESSONS } from './lessons/index.ts';
export { QUIZ } from './quiz/index.ts';
export { DEMONSTRATION_CAPTIONS } from './quiz/demonstration-captions.ts';
