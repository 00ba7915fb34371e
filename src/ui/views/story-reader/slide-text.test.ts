import { expect, test } from 'vitest';
import { lessonFromQuestion } from '../../../content/lessons/from-scenario.ts';
import { splitAfterFirstSentence } from '../../../content/lessons/scenario-slides.ts';
import { slidesOf } from '../../../content/lessons/slides.ts';
import { defaultRun } from '../../../sim/index.ts';
import { readerTextOf } from './slide-text.ts';

function textOf(note: string, title = 'A story') {
  const story = [{ moment: { events: 5, now: 0 }, note, question: null }];
  const lesson = lessonFromQuestion({ title, run: defaultRun(1), story });
  return readerTextOf(lesson, slidesOf(lesson)[0]!);
}

const LONG = 'The old leader has not heard about the election yet and still answers reads by itself';

test('the first sentence is the headline, even if a projected slide has no room for it', () => {
  expect(textOf('S1 leads. It has two votes.')).toEqual({ headline: 'S1 leads', caption: 'It has two votes.' });
  expect(textOf(`${LONG}. That is unsafe.`)).toEqual({ headline: LONG, caption: 'That is unsafe.' });
});

test('a headline from a later sentence leaves the note in its order', () => {
  const note = 'S5 loses term 2. S5 then wins term 3.';
  expect(textOf(note)).toEqual({ headline: 'S5 then wins term 3', caption: note });
});

test('a sentence that is too long for any headline stays whole, under a heading', () => {
  const note = `${LONG} ${LONG}.`;
  expect(textOf(note)).toEqual({ headline: 'A story', caption: note });
  expect(textOf(note, '')).toEqual({ headline: 'Slide 1', caption: note });
});

test.each([
  ['S1 applies it. S2 waits.', 'S1 applies it'],
  ['C votes for A. B is down.', 'C votes for A'],
  ['A fault, e.g. S1 crashing, is fine. Go on.', 'A fault, e.g. S1 crashing, is fine'],
  ['Compare S1 vs. S2 in Fig. A now. Go on.', 'Compare S1 vs. S2 in Fig. A now'],
])('the first sentence of “%s”', (note, headline) => {
  expect(splitAfterFirstSentence(note, '').headline).toBe(headline);
});
