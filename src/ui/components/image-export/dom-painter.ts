/**
 * Converts part of the page to SVG: its boxes, text and inline SVG, in the browser's painting order. Only the CSS that
 * our own views use is supported. `foreignObject` would be simpler, but few image viewers can display it.
 */
import { drawBox } from './boxes.ts';
import { copyInlineSvg } from './inline-svg.ts';
import {
  applyTextStyle,
  fixTextWidth,
  toHexColor,
  createSvgElement,
  measureText,
  type SvgRect,
  type ExportContext,
} from './svg.ts';

/** Controls and text for screen readers are left out of an image. */
const OMITTED_SELECTOR =
  'button:not([role=gridcell] button), input, select, [data-control], .visually-hidden, [hidden]';

export function paintElement(element: HTMLElement, parent: SVGElement, context: ExportContext): void {
  if (element.matches(OMITTED_SELECTOR)) return;
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.opacity === '0') return;
  const rect = element.getBoundingClientRect();
  const group = createSvgElement('g');
  if (style.opacity !== '1') group.setAttribute('opacity', style.opacity);
  if (style.visibility !== 'hidden') drawBox(rect, style, group, context);
  paintPseudo(element, '::before', rect, group, context);
  const contentGroup = clipsOverflow(style) ? createClipGroup(rect, context) : createSvgElement('g');
  for (const node of inPaintOrder(element)) {
    if (node instanceof SVGSVGElement) {
      if (getComputedStyle(node).display !== 'none') copyInlineSvg(node, contentGroup, context);
    } else if (node instanceof HTMLElement) paintElement(node, contentGroup, context);
    else if (node instanceof Text && style.visibility !== 'hidden') writeText(node, style, contentGroup, context);
  }
  if (contentGroup.hasChildNodes())
    group.append(...(contentGroup.hasAttribute('clip-path') ? [contentGroup] : contentGroup.childNodes));
  paintPseudo(element, '::after', rect, group, context);
  if (!group.hasChildNodes()) return;
  if (group.hasAttributes()) parent.append(group);
  else parent.append(...group.childNodes);
}

/**
 * Returns the child nodes in painting order. This is the part of CSS 2.2, Appendix E, that our views need. Unpositioned
 * nodes get level -0.5, which is above a negative z-index and below positioned elements.
 */
function inPaintOrder(element: HTMLElement): readonly Node[] {
  const stackLevel = (node: Node): number => {
    if (!(node instanceof Element)) return -0.5;
    const { zIndex, position } = getComputedStyle(node);
    return zIndex === 'auto' ? (position === 'static' ? -0.5 : 0) : Number(zIndex);
  };
  return [...element.childNodes]
    .map((node) => ({ node, level: stackLevel(node) }))
    .sort((a, b) => a.level - b.level)
    .map(({ node }) => node);
}

const clipsOverflow = ({ overflowX, overflowY }: CSSStyleDeclaration) =>
  overflowX !== 'visible' || overflowY !== 'visible';

/** Creates a group that clips its children to the given box. */
function createClipGroup({ x, y, width, height }: SvgRect, context: ExportContext): SVGGElement {
  const id = `clip-${++context.lastId}`;
  const clip = createSvgElement('clipPath', { id });
  clip.append(createSvgElement('rect', { x: x - context.left, y: y - context.top, width, height }));
  context.defs.append(clip);
  return createSvgElement('g', { 'clip-path': `url(#${id})` });
}

/** Paints the box of a pseudo-element. All of ours are absolutely positioned, so other kinds are skipped. */
function paintPseudo(
  element: Element,
  pseudoElement: '::before' | '::after',
  hostRect: SvgRect,
  parent: SVGElement,
  context: ExportContext,
) {
  const style = getComputedStyle(element, pseudoElement);
  if (style.content === 'none' || style.content === 'normal' || style.position !== 'absolute') return;
  const [left, top, width, height] = [style.left, style.top, style.width, style.height].map(Number.parseFloat);
  drawBox({ x: hostRect.x + left!, y: hostRect.y + top!, width: width!, height: height! }, style, parent, context);
}

interface Line {
  text: string;
  readonly left: number;
  right: number;
  readonly top: number;
  readonly bottom: number;
}

/** Writes a text node as one SVG `text` element per rendered line, each at its position on the page. */
function writeText(node: Text, style: CSSStyleDeclaration, parent: SVGElement, context: ExportContext): void {
  if (node.data.trim() === '') return;
  for (const line of linesOf(node)) {
    const element = createSvgElement('text', { x: line.left - context.left, y: baseline(line, style) - context.top });
    applyTextStyle(element, style);
    element.removeAttribute('text-anchor');
    element.setAttribute('fill', toHexColor(style.color));
    element.textContent = line.text.trimEnd();
    fixTextWidth(element, line.right - line.left);
    parent.append(element);
  }
}

/**
 * Splits a text node into its rendered lines by measuring each character. Collapsed white space has no box, so it is
 * skipped.
 */
function linesOf(node: Text): Line[] {
  const lines: Line[] = [];
  const range = document.createRange();
  for (let offset = 0; offset < node.length;) {
    const letter = String.fromCodePoint(node.data.codePointAt(offset)!);
    range.setStart(node, offset);
    range.setEnd(node, offset + letter.length);
    offset += letter.length;
    const box = range.getClientRects()[0];
    if (!box || box.width === 0) continue;
    const line = lines.at(-1);
    const character = /\s/.test(letter) ? ' ' : letter;
    if (line && Math.abs(line.top - box.top) < 1) {
      line.text += character;
      if (character !== ' ') line.right = box.right;
    } else if (character !== ' ') {
      lines.push({ text: character, left: box.left, right: box.right, top: box.top, bottom: box.bottom });
    }
  }
  return lines;
}

/** Finds a line's baseline. The height of a line's box is the font's ascent plus its descent (CSS 2.2, §10.6.1). */
function baseline({ top, bottom }: Line, style: CSSStyleDeclaration): number {
  const letter = measureText('x', fontOf(style));
  if (!letter) return bottom;
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = letter;
  return top + ((bottom - top) * ascent) / (ascent + descent);
}

const fontOf = ({ fontWeight, fontSize, fontFamily }: CSSStyleDeclaration) => `${fontWeight} ${fontSize} ${fontFamily}`;
