/** Measures and wraps the text of pictures without the DOM. The units are the pixels of a 1280x720 slide. */
import { textWidth } from '../text-width.ts';

/** No text in a picture is smaller than this, not even a subscript. */
export const MIN_TEXT_SIZE = 22;

export const LINE_HEIGHT_FACTOR = 1.22;

export const lineHeightOf = (size: number): number => Math.round(LINE_HEIGHT_FACTOR * size);

export const subscriptSizeOf = (size: number): number => Math.max(MIN_TEXT_SIZE, Math.round(0.72 * size));

/** Estimates the width of a line, erring on the wide side. The underscore in a name such as C_old is not drawn. */
export const lineWidth = (line: string, size: number, isBold = false): number =>
  textWidth(line.replaceAll(/\bC_(?=old|new)/g, 'C'), size, isBold);

/** Returns the largest size up to `maxSize` at which a line fits, but at least `MIN_TEXT_SIZE`. */
export function fittingTextSize(line: string, maxWidth: number, maxSize: number, isBold = false): number {
  return Math.max(MIN_TEXT_SIZE, Math.min(maxSize, Math.floor(maxWidth / lineWidth(line, 1, isBold))));
}

/** A line can end after a space, or between Chinese or Japanese characters unless the second one closes something. */
const LINE_BREAK = /(?<= )|(?<=[\u2e80-\u9fff\uff00-\uffef])(?<![（「『《])(?![ ，。、：；！？）」』》])/u;

/** Breaks a text into lines. A word that is wider than a line is broken between characters. */
export function wrapText(text: string, maxWidth: number, size: number, isBold = false): readonly string[] {
  const fits = (line: string): boolean => lineWidth(line.trimEnd(), size, isBold) <= maxWidth;
  const words = text.split(LINE_BREAK).flatMap((word) => (fits(word) ? [word] : fillLines(Array.from(word), '', fits)));
  return fillLines(words, '', fits).map((line) => line.trimEnd());
}

/** Puts as many pieces on each line as fit. */
export function fillLines(pieces: readonly string[], separator: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const extended = `${lines.at(-1)}${separator}${piece}`;
    if (lines.length > 0 && fits(extended)) lines[lines.length - 1] = extended;
    else lines.push(piece);
  }
  return lines;
}
