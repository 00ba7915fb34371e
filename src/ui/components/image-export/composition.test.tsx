import { render } from '@testing-library/react';
import { describe, expect, test, vi } from 'vitest';
import { drawExportImage } from './composition.ts';
import { lineWidth } from './text.ts';

const VIEW_HEIGHT = 300;
const FOOTER_HEIGHT = 40;
const LONG_HEADLINE = 'S1 is the leader of term 2, but it cannot reach a majority of the servers in its configuration';
const LONG_SUPPORTING_SENTENCE =
  'S1 can still append entries to its own log, but none can be committed until the partition heals.';

/** Exports an empty cluster view of the given width, and returns the parts of the image that the caption affects. */
function exportImage(width: number, text: string, supportingSentence = '') {
  const view = render(<div data-picture="cluster" style={{ backgroundColor: 'white' }} />).container.firstElementChild!;
  vi.spyOn(view, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, width, VIEW_HEIGHT));
  const image = drawExportImage('cluster', {
    caption: { term: 2, text, supportingSentence, link: '', time: '1.000 s' },
  })!;
  return {
    lines: [...image.querySelectorAll('#caption > text')],
    viewTop: numberOf(image.querySelector('#cluster rect')!, 'y'),
    height: numberOf(image, 'height'),
  };
}

const numberOf = (element: Element, attribute: string): number => Number(element.getAttribute(attribute));
const textsOf = (elements: readonly Element[]) => elements.map(({ textContent }) => textContent);
const rightEdgeOf = (line: Element): number => numberOf(line, 'x') + numberOf(line, 'textLength');

describe('the caption of an exported image', () => {
  test('keeps a short headline on one line, at full size', () => {
    const { lines, viewTop } = exportImage(1000, 'S1 is the leader of term 2', 'All logs match.');
    expect(textsOf(lines)).toEqual(['S1 is the leader of term 2', 'All logs match.']);
    expect(numberOf(lines[0]!, 'font-size')).toBe(24);
    expect(viewTop).toBe(76);
  });

  test.each([300, 420, 1000])('wraps long text without losing a word in an image %i px wide', (width) => {
    const { lines } = exportImage(width, LONG_HEADLINE, LONG_SUPPORTING_SENTENCE);
    expect(lines.length).toBeGreaterThan(2);
    expect(textsOf(lines).join(' ')).toBe(`${LONG_HEADLINE} ${LONG_SUPPORTING_SENTENCE}`);
    for (const line of lines) expect(rightEdgeOf(line)).toBeLessThan(width);
  });

  test('stacks the wrapped lines, and moves the views below them', () => {
    const { lines, viewTop, height } = exportImage(420, LONG_HEADLINE, LONG_SUPPORTING_SENTENCE);
    const baselines = lines.map((line) => numberOf(line, 'y'));
    for (let i = 1; i < lines.length; i++)
      expect(baselines[i]! - baselines[i - 1]!).toBeGreaterThan(numberOf(lines[i]!, 'font-size'));
    expect(viewTop).toBeGreaterThan(baselines.at(-1)!);
    expect(height).toBe(viewTop + VIEW_HEIGHT + FOOTER_HEIGHT);
  });

  test('splits a word that is wider than the image', () => {
    const command = `x=${'1'.repeat(80)}`;
    const { lines } = exportImage(300, command);
    expect(textsOf(lines).join('')).toBe(command);
    for (const line of lines) expect(rightEdgeOf(line)).toBeLessThan(300);
  });

  test('draws configuration names with smaller, lowered subscripts, and returns to the baseline', () => {
    const [headline, supportingSentence] = exportImage(1000, 'C_old,new is committed', 'S1 appends C_new next.').lines;
    const piecesOf = ({ children }: Element) =>
      [...children].map((span) => [span.textContent, numberOf(span, 'dy'), span.getAttribute('font-size')]);
    expect(piecesOf(headline!)).toEqual([
      ['C', 0, null],
      ['old,new', 4.8, '18'],
      [' is committed', -4.8, null],
    ]);
    expect(piecesOf(supportingSentence!)).toEqual([
      ['S1 appends C', 0, null],
      ['new', 3, '11.25'],
      [' next.', -3, null],
    ]);
  });

  test('keeps each subscript with its C when the text wraps', () => {
    const { lines } = exportImage(300, 'C_old,new and C_new '.repeat(6));
    expect(lines.length).toBeGreaterThan(2);
    expect(textsOf(lines).join(' ')).toBe('Cold,new and Cnew '.repeat(6).trim());
  });

  test('measures a subscript at its smaller size', () => {
    expect(lineWidth('C_new', { size: 20 })).toBeCloseTo(lineWidth('C', { size: 20 }) + lineWidth('new', { size: 15 }));
  });
});
