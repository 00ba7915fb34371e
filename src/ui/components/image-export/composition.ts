/** A picture for others: the headline as its caption, the views, and at the foot where it is from. */
import { termColorSlot } from '../../kit/term-colors.ts';
import { splitAtSubscripts, svgShiftOf } from '../text/SubscriptText.tsx';
import { paintElement } from './dom-painter.ts';
import { arrangeRegions, type ExportSubject, findRegion, regionsOf } from './regions.ts';
import {
  tokenColor,
  fixTextWidth,
  toHexColor,
  createSvgElement,
  measureText,
  MONO_FONT_STACK,
  type SvgRect,
  type SvgSheet,
  SVG_NAMESPACE,
  UI_FONT_STACK,
} from './svg.ts';

/** What a picture says of itself in words: above it the headline, at its foot where and when it is from. */
interface Caption {
  readonly term: number;
  readonly text: string;
  readonly support: string;
  /** The whole address; '' where there is none that others could open. */
  readonly link: string;
  readonly time: string;
}

/** Heights, and the room at both sides. */
const CAPTION = 76;
const FOOT = 40;
const MARGIN = 20;
const BULLET = 21;
const HEADLINE = [24, 19, 15];

/**
 * Null when no view of the motif is on the screen. `patterns`: terms as patterns too, for paper without colours.
 * Without a caption it is the views alone.
 */
export function drawPicture(
  motif: ExportSubject,
  { patterns = false, caption }: { readonly patterns?: boolean; readonly caption: Caption | null },
): SVGSVGElement | null {
  const blocks = arrangeRegions(boxesOf(motif));
  if (blocks.length === 0) return null;
  return asPrinted(patterns, () => {
    const above = caption ? CAPTION : 0;
    const width = Math.max(...blocks.map((block) => block.x + block.width));
    const bottom = Math.max(...blocks.map((block) => block.y + block.height)) + above;
    const height = bottom + (caption ? FOOT : 0);
    const root = createSvgElement('svg', {
      xmlns: SVG_NAMESPACE,
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      'font-family': UI_FONT_STACK,
      'font-size': 15,
    });
    const sheet: SvgSheet = { left: 0, top: 0, defs: createSvgElement('defs'), known: new Set(), count: 0 };
    root.append(sheet.defs, createSvgElement('rect', { width, height, fill: tokenColor('--surface') }));
    for (const { piece, element, x, y, height, alone } of blocks) {
      const { left, top } = element.getBoundingClientRect();
      // A narrower view has its ground from edge to edge.
      const { backgroundColor } = getComputedStyle(element);
      if (alone)
        root.append(createSvgElement('rect', { y: y + above, width, height, fill: toHexColor(backgroundColor) }));
      Object.assign(sheet, { left: left - x, top: top - y - above });
      const part = createSvgElement('g', { id: piece });
      paintElement(element, part, sheet);
      root.append(part);
    }
    if (caption) {
      drawCaption(caption, root, width);
      drawFoot(caption, root, { x: MARGIN, y: bottom, width: width - 2 * MARGIN, height: FOOT });
    }
    return root;
  });
}

function boxesOf(motif: ExportSubject) {
  return regionsOf(motif).map((piece) => {
    const element = findRegion(piece)!;
    const { left, top, width, height } = element.getBoundingClientRect();
    return { piece, element, left, top, width, height };
  });
}

/**
 * The page in its printed looks for as long as it is read off; nothing of it reaches the screen. Light theme, nothing
 * half-way between two states; with `patterns` terms are patterns as well as colours.
 */
function asPrinted<Result>(patterns: boolean, read: () => Result): Result {
  const { dataset } = document.documentElement;
  const { theme, motion } = dataset;
  // Without motion the theme changes at once, and not over 200 ms.
  dataset['motion'] = 'reduced';
  dataset['theme'] = 'light';
  const restore = patterns ? applyPatterns() : () => undefined;
  try {
    return read();
  } finally {
    restore();
    if (theme === undefined) delete dataset['theme'];
    else dataset['theme'] = theme;
    // The styles are settled before there is motion again.
    void getComputedStyle(document.body).color;
    document.body.getBoundingClientRect();
    if (motion === undefined) delete dataset['motion'];
    else dataset['motion'] = motion;
  }
}

/** The rules that the style sheets have for print and for forced colours alike are those of the patterns. */
function applyPatterns(): () => void {
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule): rule is CSSMediaRule => rule instanceof CSSMediaRule)
    .filter(({ media }) => /print.*forced-colors/.test(media.mediaText));
  const texts = rules.map(({ media }) => media.mediaText);
  for (const { media } of rules) media.mediaText = 'all';
  return () => rules.forEach(({ media }, i) => (media.mediaText = texts[i]!));
}

function drawCaption({ term, text, support }: Caption, into: SVGElement, width: number): void {
  const [ink, dim] = [tokenColor('--ink'), tokenColor('--ink-2')];
  const left = MARGIN + 2 * BULLET + 14;
  const room = width - left - MARGIN;
  // A narrow picture sets it smaller before it cuts it off.
  const size = HEADLINE.find((step) => advance(text, step, 700) <= room) ?? HEADLINE.at(-1)!;
  into.append(
    bullet(term),
    fitted(text, { x: left, y: 34, 'font-size': size, 'font-weight': 700, fill: ink }, room),
    fitted(support, { x: left, y: 57, 'font-size': Math.min(15, size), fill: dim }, room),
    createSvgElement('path', { d: `M0,${CAPTION}H${width}`, stroke: tokenColor('--hair'), 'stroke-width': 1.5 }),
  );
}

/** The number of the term in its colours. */
function bullet(term: number): SVGElement {
  const group = createSvgElement('g', { transform: `translate(${MARGIN + BULLET} ${CAPTION / 2})` });
  const slot = termColorSlot(term);
  const [fill, on] = slot === 0 ? ['--surface', '--ink'] : [`--t${slot}`, `--t${slot}-on`];
  const size = term > 99 ? 18 : 26;
  const looks = { y: 9, 'text-anchor': 'middle', 'font-size': size, 'font-weight': 700, fill: tokenColor(on!) };
  const number = fitted(String(term), looks, 2 * BULLET);
  group.append(
    createSvgElement('circle', { r: BULLET, fill: tokenColor(fill!), stroke: tokenColor('--ink'), 'stroke-width': 2 }),
    number,
  );
  return group;
}

function drawFoot({ link, time }: Caption, into: SVGElement, { x, y, width, height }: SvgRect): void {
  const dim = tokenColor('--ink-2');
  const base = y + height / 2 + 5;
  const when = fitted(time, { x: x + width, y: base, 'text-anchor': 'end', 'font-size': 13.5, fill: dim }, width);
  into.append(
    createSvgElement('path', { d: `M${x},${y + 1}H${x + width}`, stroke: tokenColor('--hair'), 'stroke-width': 1.5 }),
    when,
  );
  if (link === '') return;
  const anchor = createSvgElement('a', { href: link });
  const room = width - advance(time, 13.5, 400) - 24;
  anchor.append(fitted(link, { x, y: base, 'font-size': 13, 'font-family': MONO_FONT_STACK, fill: dim }, room));
  into.append(anchor);
}

/** A line of text that ends with an ellipsis where it has no room. */
function fitted(text: string, attributes: Readonly<Record<string, string | number>>, room: number): SVGElement {
  const element = createSvgElement('text', attributes);
  const size = Number(attributes['font-size'] ?? 15);
  const weight = Number(attributes['font-weight'] ?? 400);
  const family = String(attributes['font-family'] ?? '');
  let shown = text;
  while (shown.length > 1 && advance(shown, size, weight, family) > room) shown = `${shown.slice(0, -2)}…`;
  const pieces = splitAtSubscripts(shown);
  if (pieces.length === 1) {
    element.textContent = shown;
    fixTextWidth(element, advance(shown, size, weight, family));
    return element;
  }
  for (const [i, piece] of pieces.entries())
    element.appendChild(createSvgElement('tspan', { dy: svgShiftOf(i) })).textContent = piece;
  return element;
}

/** How wide a text is set, in pixels. */
function advance(text: string, size: number, weight: number, family = ''): number {
  const font = `${weight} ${size}px ${family || getComputedStyle(document.body).fontFamily}`;
  return measureText(text, font)?.width ?? text.length * size * 0.6;
}
