import { expect, test } from 'vitest';
import type { LessonPhase } from '../../../content/lessons/player.ts';
import type { OpenLesson } from '../lessons/state.ts';
import { pressClicker } from './clicker.ts';

/** What one press leads to. */
function press(direction: 1 | -1, phase: LessonPhase | null, playing = true): string {
  const did: string[] = [];
  const note = (name: string) => () => void did.push(name);
  const observation = { text: '', answers: [{ text: 'S2' }, { text: 'S1', right: true as const }] };
  const lesson = phase && {
    lesson: { steps: [{ id: 'a', text: '', question: { observation } }] },
    position: { step: 0, phase },
  };
  pressClicker(
    { lesson: lesson as unknown as OpenLesson | null, playing },
    {
      nextKeyEvent: note('nextKey'),
      previousKeyEvent: note('previousKey'),
      backInLesson: note('back'),
      continueLesson: note('continue'),
      skipTask: note('skip'),
      revealAnswer: note('reveal'),
      submitObservation: (option: number) => void did.push(`observe ${option}`),
      openNextLesson: note('following'),
      goToLessonStep: (step: number) => void did.push(`step ${step}`),
    },
    direction,
  );
  return did.join();
}

test('without a lesson the clicker goes by key events', () => {
  expect(press(1, null)).toBe('nextKey');
  expect(press(-1, null)).toBe('previousKey');
});

test.each<[LessonPhase, string]>([
  ['reading', 'continue'],
  ['doing', 'skip'],
  ['asking', 'reveal'],
  // On the way a second press arrives at once, and never further.
  ['going', 'step 0'],
  ['watching', ''],
  // Whoever speaks says what it was.
  ['observing', 'observe 1'],
  ['replaying', ''],
  ['explaining', 'continue'],
  ['ended', 'following'],
])('in a lesson that is %s it leads to: %s', (phase, did) => expect(press(1, phase)).toBe(did));

test('what decides goes on by a press where somebody has stopped it', () => {
  expect(press(1, 'watching', false)).toBe('continue');
  expect(press(1, 'replaying', false)).toBe('continue');
});

test('back is a step back', () => expect(press(-1, 'explaining')).toBe('back'));
