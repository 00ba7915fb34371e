import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { State } from '../../store/index.ts';
import { selectShowsQuestion } from './question-state.ts';

/** Only step 1 has a question. */
const stateAt = (step: number, phase: LessonPhase): State =>
  ({ lesson: { lesson: { steps: [{}, { question: {} }] }, position: { step, phase } } }) as unknown as State;

test('the question panel appears as soon as playback starts toward a question', () => {
  expect([stateAt(1, 'movingToStep'), stateAt(1, 'asking'), stateAt(1, 'explaining')].map(selectShowsQuestion)).toEqual(
    [true, true, true],
  );
  expect([stateAt(0, 'movingToStep'), stateAt(0, 'reading')].map(selectShowsQuestion)).toEqual([false, false]);
});
