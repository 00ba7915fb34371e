import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { OpenLesson } from '../../store/index.ts';
import { nextProjectorAction } from './next-action.ts';

const lessonAt = (phase: LessonPhase, step = 0) =>
  ({ lesson: { steps: [{}, {}] }, position: { step, phase } }) as unknown as OpenLesson;

test.each<[LessonPhase, string]>([
  ['reading', 'Next step'],
  ['doing', 'Skip task'],
  ['going', 'Skip ahead'],
  ['asking', 'Reveal'],
  ['observing', 'Continue'],
  ['explaining', 'Next step'],
])('in the %s phase, the next button is labeled "%s"', (phase, label) =>
  expect(nextProjectorAction(lessonAt(phase), false)).toMatchObject({
    does: label,
    plays: phase === 'going',
    waits: false,
  }),
);

test('the label is "Finish" on the last step, and "Next event" outside of lessons', () => {
  expect(nextProjectorAction(lessonAt('explaining', 1), false).does).toBe('Finish');
  expect(nextProjectorAction(null, false).does).toBe('Next event');
});

test("while a question's outcome plays, the next button is disabled unless playback was stopped", () => {
  expect(nextProjectorAction(lessonAt('watching'), false)).toEqual({ does: 'Watch', plays: true, waits: true });
  expect(nextProjectorAction(lessonAt('watching'), true)).toEqual({ does: 'Continue', plays: true, waits: false });
});
