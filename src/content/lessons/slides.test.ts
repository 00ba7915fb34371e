import { expect, test } from 'vitest';
import { trimLesson } from '../plans/trimming.ts';
import { slidesOf } from './slides.ts';
import type { Lesson } from './types.ts';

const slide = { headline: '', caption: '', focus: { views: ['logs'] } };
const lesson = {
  runs: { main: { text: '' }, other: { text: '' } },
  steps: [
    { id: 'start' },
    { id: 'more' },
    { id: 'switch', run: 'other', question: {} },
    { id: 'continue' },
    { id: 'return', run: 'main' },
    { id: 'compare', run: 'other', slide: { ...slide, comparison: { enabled: 'rule', caption: '' } } },
  ],
} as unknown as Lesson;

const noticesWithout = (...skippedSteps: readonly string[]): readonly string[] =>
  slidesOf(trimLesson(lesson, skippedSteps)).map(({ runChangeNotice }) => runChangeNotice);

test('only the first slide after a switch to another run says so', () => {
  expect(noticesWithout()).toEqual([
    '',
    '',
    'A different run',
    '',
    '',
    'Back to the run of step 2',
    'Two runs side by side',
  ]);
});

test('a plan’s slides mention only the switches and the steps that the plan shows', () => {
  expect(noticesWithout('more', 'switch', 'compare')).toEqual(['', 'A different run', 'Back to the run of step 1']);
  expect(noticesWithout('switch', 'continue', 'compare')).toEqual(['', '', '']);
  expect(noticesWithout('start', 'more', 'switch', 'compare')).toEqual(['', 'A different run']);
});
