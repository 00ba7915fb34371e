/** Converts the page's HTML text to SVG `text` elements, one for each part of a rendered line that has one style. */
import { applyTextStyle, createSvgElement, type ExportContext, pinTextWidth, measureText, toHexColor } from './svg.ts';

interface Line {
  text: string;
  left: number;
  right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The place of a `text` element on the page, and the width of a space in its font. */
interface Piece {
  readonly line: Line;
  readonly spaceWidth: number;
}

const pieces = new WeakMap<Element, Piece>();

/** WebKit rounds the box of a character outward to whole pixels. */
const ROUNDING_TOLERANCE_PX = 1.1;

/** Writes a text node as one `text` element per rendered line, each at its position on the page. */
export function writeText(node: Text, style: CSSStyleDeclaration, parent: SVGElement, context: ExportContext): void {
  if (node.data.trim() === '') return;
  const spaceWidth = measureText(' ', fontOf(style))?.width ?? 0;
  for (const line of linesOf(node)) {
    const element = createSvgElement('text', { x: line.left - context.left, y: baseline(line, style) - context.top });
    applyTextStyle(element, style);
    element.removeAttribute('text-anchor');
    element.setAttribute('fill', toHexColor(style.color));
    element.textContent = line.text.trimEnd();
    pinTextWidth(element, line.right - line.left);
    pieces.set(element, { line, spaceWidth });
    parent.append(element);
  }
}

/**
 * Joins the children of `parent` that continue one another in the same style. A line or even a word can consist of
 * several inline elements, but it must stay whole so that it can be searched for and copied.
 */
export function joinTextPieces(parent: SVGElement): void {
  for (const element of [...parent.children]) {
    const previous = element.previousElementSibling as SVGElement | null;
    const first = previous && pieces.get(previous);
    const second = pieces.get(element);
    if (!previous || !first || !second || styleOf(previous) !== styleOf(element)) continue;
    const separator = separatorBetween(first, second);
    if (separator === null) continue;
    previous.textContent += separator + element.textContent;
    first.line.right = second.line.right;
    pinTextWidth(previous, first.line.right - first.line.left);
    element.remove();
  }
}

const styleOf = ({ attributes }: Element): string =>
  [...attributes].flatMap(({ name, value }) => (/^(x|y|textLength)$/.test(name) ? [] : [name, value])).join();

/** Returns null if the second piece doesn't follow the first one directly or after one space. */
function separatorBetween({ line, spaceWidth }: Piece, { line: next }: Piece): string | null {
  if (Math.abs(line.top - next.top) >= 1) return null;
  const gap = next.left - line.right;
  if (Math.abs(gap) <= ROUNDING_TOLERANCE_PX) return '';
  // WebKit's rounding affects both sides of the space, so the tolerance is doubled.
  return gap > 0 && Math.abs(gap - spaceWidth) <= 2 * ROUNDING_TOLERANCE_PX ? ' ' : null;
}

/** Splits a text node into its rendered lines by measuring each character. Collapsed white space is skipped. */
function linesOf(node: Text): Line[] {
  const lines: Line[] = [];
  const range = document.createRange();
  for (let offset = 0; offset < node.length;) {
    const letter = String.fromCodePoint(node.data.codePointAt(offset)!);
    range.setStart(node, offset);
    range.setEnd(node, offset + letter.length);
    offset += letter.length;
    // WebKit can list an empty box first, at the end of the previous line or run of text.
    const box = [...range.getClientRects()].find(({ width }) => width > 0);
    if (box === undefined) continue;
    const line = lines.at(-1);
    const character = /\s/.test(letter) ? ' ' : letter;
    if (line && Math.abs(line.top - box.top) < 1) {
      line.text += character;
      // Right-to-left text grows to the left.
      if (character !== ' ') [line.left, line.right] = [Math.min(line.left, box.left), Math.max(line.right, box.right)];
    } else if (character !== ' ') {
      lines.push({ text: character, left: box.left, right: box.right, top: box.top, bottom: box.bottom });
    }
  }
  return lines;
}

/** Finds a line's baseline. The height of a line's box is the font's ascent plus its descent (CSS 2.2, §10.6.1). */
function baseline({ top, bottom }: Line, style: CSSStyleDeclaration): number {
  const metrics = measureText('x', fontOf(style));
  if (!metrics) return bottom;
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = metrics;
  return top + ((bottom - top) * ascent) / (ascent + descent);
}

const fontOf = ({ fontWeight, fontSize, fontFamily }: CSSStyleDeclaration) => `${fontWeight} ${fontSize} ${fontFamily}`;
