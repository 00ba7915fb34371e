/**
 * The quiz, with the lessons that list its items. The page loads this the first time that it needs the quiz. A proof
 * caption describes the simulated run that demonstrates an answer.
 */
export { LESSONS } from './lessons/index.ts';
export { QUIZ } from './quiz/index.ts';
export { PROOF_CAPTIONS } from './quiz/proof-captions.ts';
