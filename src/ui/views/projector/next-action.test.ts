import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { OpenLesson } from '../../store/index.ts';
import { nextProjectorAction } from './next-action.ts';

const at = (phase: LessonPhase, step = 0) =>
  ({ lesson: { steps: [{}, {}] }, position: { step, phase } }) as unknown as OpenLesson;

test.each<[LessonPhase, string]>([
  ['reading', 'Next step'],
  ['doing', 'Skip task'],
  ['going', 'Skip ahead'],
  ['asking', 'Reveal'],
  ['observing', 'Continue'],
  ['explaining', 'Next step'],
])('in a lesson that is %s the next press is called: %s', (phase, does) =>
  expect(nextProjectorAction(at(phase), false)).toMatchObject({ does, plays: phase === 'going', waits: false }),
);

test('after the last step there is none, and without a lesson there are events', () => {
  expect(nextProjectorAction(at('explaining', 1), false).does).toBe('Finish');
  expect(nextProjectorAction(null, false).does).toBe('Next event');
});

test('what decides a question is watched; a press goes on with it only where it was stopped', () => {
  expect(nextProjectorAction(at('watching'), false)).toEqual({ does: 'Watch', plays: true, waits: true });
  expect(nextProjectorAction(at('watching'), true)).toEqual({ does: 'Continue', plays: true, waits: false });
});
