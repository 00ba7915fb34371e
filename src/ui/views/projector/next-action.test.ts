import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { OpenLesson } from '../../store/index.ts';
import { nextProjectorAction } from './next-action.ts';

// The second argument of `nextProjectorAction` is whether playback was stopped. In the `observing` phase, the class is
// asked what it saw.
const lessonAt = (phase: LessonPhase, step = 0) =>
  ({ lesson: { steps: [{}, {}] }, position: { step, phase } }) as unknown as OpenLesson;

test.each<[LessonPhase, string]>([
  ['reading', 'Next step'],
  ['doingTask', 'Skip task'],
  ['movingToStep', 'Skip ahead'],
  ['asking', 'Reveal'],
  ['observing', 'Continue'],
  ['explaining', 'Next step'],
])('in the %s phase, the next button is labeled "%s"', (phase, label) =>
  expect(nextProjectorAction(lessonAt(phase), false)).toMatchObject({
    label,
    isPlaying: phase === 'movingToStep',
    isDisabled: false,
  }),
);

test('the label is "Finish" on the last step, and "Next event" outside of lessons', () => {
  expect(nextProjectorAction(lessonAt('explaining', 1), false).label).toBe('Finish');
  expect(nextProjectorAction(null, false).label).toBe('Next event');
});

test("while a question's outcome plays, the next button is disabled unless playback was stopped", () => {
  expect(nextProjectorAction(lessonAt('watching'), false)).toEqual({
    label: 'Watch',
    isPlaying: true,
    isDisabled: true,
  });
  expect(nextProjectorAction(lessonAt('watching'), true)).toEqual({
    label: 'Continue',
    isPlaying: true,
    isDisabled: false,
  });
});
