import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { OpenLesson } from '../lessons/state.ts';
import { pressClicker } from './clicker.ts';

/** Presses the clicker once, and returns the names of the actions that it called. */
function press(direction: 1 | -1, phase: LessonPhase | null, playing = true): string {
  const calls: string[] = [];
  const record = (name: string) => () => void calls.push(name);
  const observation = { text: '', answers: [{ text: 'S2' }, { text: 'S1', right: true as const }] };
  const lesson = phase && {
    lesson: { steps: [{ id: 'a', text: '', question: { observationQuestion: observation } }] },
    position: { step: 0, phase },
  };
  pressClicker(
    { lesson: lesson as unknown as OpenLesson | null, playing },
    {
      nextKeyEvent: record('nextKeyEvent'),
      previousKeyEvent: record('previousKeyEvent'),
      goToPreviousLessonStep: record('back'),
      continueLesson: record('continue'),
      skipTask: record('skip'),
      revealAnswer: record('reveal'),
      submitObservation: (option: number) => void calls.push(`observe ${option}`),
      openNextLesson: record('nextLesson'),
      goToLessonStep: (step: number) => void calls.push(`step ${step}`),
    },
    direction,
  );
  return calls.join();
}

test('without a lesson, the clicker moves between key events', () => {
  expect(press(1, null)).toBe('nextKeyEvent');
  expect(press(-1, null)).toBe('previousKeyEvent');
});

test.each<[LessonPhase, string]>([
  ['reading', 'continue'],
  ['doingTask', 'skip'],
  ['asking', 'reveal'],
  // A press on the way to a step jumps to that step, and no further.
  ['movingToStep', 'step 0'],
  ['watching', ''],
  // The presenter describes the outcome, so the press submits the correct observation.
  ['observing', 'observe 1'],
  ['replaying', ''],
  ['explaining', 'continue'],
  ['ended', 'nextLesson'],
])('in the %s phase of a lesson, Next calls "%s"', (phase, calls) => expect(press(1, phase)).toBe(calls));

test('Next resumes an outcome that was paused while playing', () => {
  expect(press(1, 'watching', false)).toBe('continue');
  expect(press(1, 'replaying', false)).toBe('continue');
});

test('Previous goes back one lesson step', () => expect(press(-1, 'explaining')).toBe('back'));
