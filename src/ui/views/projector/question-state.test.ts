import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { State } from '../../store/index.ts';
import { selectShowsQuestion } from './question-state.ts';

const at = (step: number, phase: LessonPhase): State =>
  ({ lesson: { lesson: { steps: [{}, { question: {} }] }, position: { step, phase } } }) as unknown as State;

test('the pictures make room for a question on the way to it already', () => {
  expect([at(1, 'going'), at(1, 'asking'), at(1, 'explaining')].map(selectShowsQuestion)).toEqual([true, true, true]);
  expect([at(0, 'going'), at(0, 'reading')].map(selectShowsQuestion)).toEqual([false, false]);
});
