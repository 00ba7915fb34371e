import { lineHeightOf, lineWidth, MIN_TEXT_SIZE, wrapText } from '../../../geometry/picture/text.ts';
import { PictureText } from '../parts/PictureText.tsx';
import type { NoteLine } from './message-notes.ts';

interface RowNoteProps {
  readonly lines: readonly NoteLine[];
  readonly x: number;
  /** The vertical middle. */
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const PREFERRED_FONT_SIZE = 25;

/** Wraps a list of fields between its items, so that no field is separated from its value. */
function wrapLines(lines: readonly NoteLine[], width: number, size: number): readonly NoteLine[] {
  return lines.flatMap((line) => {
    const wrap = (text: string) => wrapText(text, width, size, line.isBold);
    const texts = wrap(line.text).length === 1 ? [line.text] : line.text.split(', ').flatMap(wrap);
    return texts.map((text) => ({ ...line, text }));
  });
}

/** A few lines beside a log. If they don't all fit, the bold ones are kept. */
export function RowNote({ lines, x, y, width, height }: RowNoteProps) {
  // Counting at least two lines gives neighboring notes the same size.
  const lineCount = Math.max(2, wrapLines(lines, width, PREFERRED_FONT_SIZE).length);
  const wrapsBoldLine = lines.some(({ text, isBold }) => isBold && lineWidth(text, PREFERRED_FONT_SIZE, true) > width);
  const fitsPreferredSize = !wrapsBoldLine && lineCount * lineHeightOf(PREFERRED_FONT_SIZE) <= height;
  const size = fitsPreferredSize ? PREFERRED_FONT_SIZE : MIN_TEXT_SIZE;
  const lineHeight = lineHeightOf(size);
  const wrappedLines = wrapLines(lines, width, size);
  const fittingLines = [...wrappedLines]
    .sort((a, b) => Number(b.isBold) - Number(a.isBold))
    .slice(0, Math.floor(height / lineHeight));
  return wrappedLines
    .filter((line) => fittingLines.includes(line))
    .map((line, i) => (
      <PictureText key={i} x={x} y={y + (i - (fittingLines.length - 1) / 2) * lineHeight} size={size} {...line} />
    ));
}
