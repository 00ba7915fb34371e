import { expect, test } from 'vitest';
import type { Cell } from '../story/types.ts';
import { flatten, storyOfLines, textsIn } from '../testing/stories.ts';
import { cellLabel, coloringOf } from './glyphs.ts';
import { type Naming, sizeMarks } from './marks.ts';
import { drawSequenceFigure } from './sequence-figure.ts';
import { planSlides } from './slides.ts';
import { textLine } from './text.ts';

const LED = ['servers: 3', 'options: no noop', 'elect S1'];

test.each<[Naming, readonly string[]]>([
  ['all', ['1 x=1', '1 x=1', '1 x=1']],
  ['leader', ['1 x=1', '1', '1']],
  ['none', ['1', '1', '1']],
])('with the naming “%s”, the logs of a leader and its followers are %j', (naming, logs) => {
  const row = storyOfLines(...LED, 'write', 'replicate').sequence.rows.at(-1)!;
  const marks = sizeMarks(row, { coloring: coloringOf([1]), naming });
  expect(
    marks.map(({ log }) =>
      textsIn(log.shapes)
        .map(({ text }) => text)
        .join(' '),
    ),
  ).toEqual(logs);
});

test.each<[Cell['look'], string]>([
  ['committed', 't1-on'],
  ['uncommitted', 'ink'],
])('the text of a %s entry has the color %s', (look, color) => {
  const { shapes } = cellLabel({ index: 1, term: 1, text: 'x=1', look }, true, coloringOf([1])(1));
  expect(textsIn(shapes).map((text) => text.color)).toEqual([color, color]);
});

test('a configuration’s subscript is below the line', () => {
  const [letter, subscript] = textsIn(textLine('C_old,new').shapes);
  expect([letter!.text, subscript!.text, subscript!.top > letter!.top]).toEqual(['C', 'old,new', true]);
});

test.each([
  [['delay from S1 to S3', 'deliver delayed from S1 to S3'], 1],
  [['S1 steps down', 'deliver from S1 to S3'], 0],
])('a message that bends after %j runs from its sender to its receiver, with %i highlights', (steps, highlights) => {
  const { body, xs } = drawSequenceFigure(storyOfLines(...LED, 'write', ...steps), 672);
  const ways = flatten(body.shapes).flatMap((shape) => (shape.kind === 'path' && shape.d.includes('Q') ? shape : []));
  const { x, d } = ways.find(({ stroke }) => stroke === 'ink')!;
  const numbers = d.match(/[\d.]+/g)!.map((value) => x + Number(value));
  expect(numbers[0]! - xs[0]!).toBeCloseTo(3.5, 1);
  expect(numbers.at(-1)).toBeGreaterThan((xs[1]! + xs[2]!) / 2);
  expect(ways.filter(({ stroke }) => stroke === 'hi')).toHaveLength(highlights);
});

test('without a margin, each section has its letter, and the captions follow the figure', () => {
  const { body, footer } = drawSequenceFigure(storyOfLines(...LED, 'write: One.', 'crash S2: Two.'), 360);
  expect(textsIn(body.shapes).flatMap(({ text }) => (text.startsWith('(') ? text : []))).toEqual(['(a)', '(b)']);
  expect(
    textsIn(footer.shapes)
      .slice(0, 4)
      .map(({ text }) => text),
  ).toEqual(['(a)', 'One.', '(b)', 'Two.']);
});

test('a slide highlights the letter of its own section', () => {
  const [page] = planSlides(storyOfLines(...LED, 'write: One.', 'crash S2: Two.'), 'sequence', 680).pagesOf(1, 600);
  expect(textsIn(page!.shapes).flatMap(({ text, color }) => (color === 'focus' ? text : []))).toEqual(['(b)']);
});
