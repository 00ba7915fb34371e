/** Measures, wraps and draws the text that an exported image adds to the views: its caption and its footer. */
import { fillLines } from '../../geometry/picture/text.ts';
import { splitAtSubscripts } from '../text/SubscriptText.tsx';
import { createSvgElement, pinTextWidth, measureText } from './svg.ts';

export interface Font {
  readonly size: number;
  readonly weight?: number;
  /** Defaults to the page's font. */
  readonly family?: string;
}

/** A subscript's font size and its drop below the baseline, as fractions of the text's font size. */
const SUBSCRIPT_SCALE = 0.75;
const SUBSCRIPT_DROP = 0.2;
/** The assumed width of a character if the browser can't measure text, as a fraction of the font size. */
const FALLBACK_CHARACTER_WIDTH = 0.6;

/** `splitAtSubscripts` returns normal text and subscripts in turn, so the subscripts are at the odd positions. */
const isSubscript = (position: number): boolean => position % 2 === 1;

/** Returns the width of a line in pixels, as `createTextLine` draws it. */
export function lineWidth(text: string, { size, weight = 400, family }: Font): number {
  const fontFamily = family ?? getComputedStyle(document.body).fontFamily;
  return splitAtSubscripts(text).reduce((total, piece, i) => {
    const pieceSize = isSubscript(i) ? size * SUBSCRIPT_SCALE : size;
    const metrics = measureText(piece, `${weight} ${pieceSize}px ${fontFamily}`);
    return total + (metrics?.width ?? piece.length * pieceSize * FALLBACK_CHARACTER_WIDTH);
  }, 0);
}

/** Breaks text into lines at spaces. A word is split only if it is too wide for a line of its own. */
export function wrapText(text: string, font: Font, maxWidth: number): readonly string[] {
  const fits = (line: string) => lineWidth(line, font) <= maxWidth;
  const words = text.split(' ').filter(Boolean);
  const pieces = words.flatMap((word) => (fits(word) ? word : fillLines([...word], '', fits)));
  return fillLines(pieces, ' ', fits);
}

/** Shortens text that doesn't fit on one line, and ends it with an ellipsis. */
export function truncateText(text: string, font: Font, maxWidth: number): string {
  let truncatedText = text;
  while (truncatedText.length > 1 && lineWidth(truncatedText, font) > maxWidth)
    truncatedText = `${truncatedText.slice(0, -2)}…`;
  return truncatedText;
}

/** Creates a `text` element for one line, with subscripts in C_old, C_old,new and C_new. */
export function createTextLine(
  text: string,
  font: Font,
  attributes: Readonly<Record<string, string | number>>,
): SVGElement {
  const { size, weight, family } = font;
  const element = createSvgElement('text', {
    ...attributes,
    'font-size': size,
    ...(weight !== undefined && { 'font-weight': weight }),
    ...(family !== undefined && { 'font-family': family }),
  });
  const pieces = splitAtSubscripts(text);
  if (pieces.length === 1) {
    element.textContent = text;
    pinTextWidth(element, lineWidth(text, font));
    return element;
  }
  // The offsets use `dy`, because not every viewer supports `baseline-shift`.
  const drop = size * SUBSCRIPT_DROP;
  for (const [i, piece] of pieces.entries()) {
    const style = isSubscript(i) ? { dy: drop, 'font-size': size * SUBSCRIPT_SCALE } : { dy: i === 0 ? 0 : -drop };
    element.appendChild(createSvgElement('tspan', style)).textContent = piece;
  }
  return element;
}
