/** The door of this folder. */
export { MANUAL_STEP_TIME } from '../util/time.ts';
export { listChoices, MAX_CHOICES } from './choices.ts';
export { randomChoice } from './random-choice.ts';
export type { NextEventChoice, ChoiceSubject } from './types.ts';
