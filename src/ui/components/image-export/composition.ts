/**
 * Composes an exported image from a caption with the headline, the chosen views, and a footer with the link and the
 * time.
 */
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

/** The text of an exported image. The headline goes above the views, and the link and the time go below them. */
interface Caption {
  readonly term: number;
  readonly text: string;
  readonly support: string;
  /** The full URL of the run, or '' if there is no URL that others could open. */
  readonly link: string;
  readonly time: string;
}

/** Heights, and the room at both sides. */
const CAPTION = 76;
const FOOTER_HEIGHT = 40;
const MARGIN = 20;
const BULLET_RADIUS = 21;
const HEADLINE = [24, 19, 15];

/**
 * Draws the views of a subject, or returns null if none of them is on the screen. `patterns` fills terms with patterns,
 * for printing without color. If `caption` is null, the image has only the views.
 */
export function drawPicture(
  subject: ExportSubject,
  { patterns = false, caption }: { readonly patterns?: boolean; readonly caption: Caption | null },
): SVGSVGElement | null {
  const blocks = arrangeRegions(boxesOf(subject));
  if (blocks.length === 0) return null;
  return withPrintStyles(patterns, () => {
    const above = caption ? CAPTION : 0;
    const width = Math.max(...blocks.map((block) => block.x + block.width));
    const bottom = Math.max(...blocks.map((block) => block.y + block.height)) + above;
    const height = bottom + (caption ? FOOTER_HEIGHT : 0);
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
      // Extend a narrower view's background to the full width of the image.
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
      drawFooter(caption, root, { x: MARGIN, y: bottom, width: width - 2 * MARGIN, height: FOOTER_HEIGHT });
    }
    return root;
  });
}

function boxesOf(subject: ExportSubject) {
  return regionsOf(subject).map((piece) => {
    const element = findRegion(piece)!;
    const { left, top, width, height } = element.getBoundingClientRect();
    return { piece, element, left, top, width, height };
  });
}

/**
 * Calls `read` while the page has the light theme and no transitions, and optionally term patterns. The styles are
 * restored before the browser paints, so the user sees no change.
 */
function withPrintStyles<Result>(patterns: boolean, read: () => Result): Result {
  const { dataset } = document.documentElement;
  const { theme, motion } = dataset;
  // Turn off transitions, so that the theme changes immediately.
  dataset['motion'] = 'reduced';
  dataset['theme'] = 'light';
  const restore = patterns ? applyPatterns() : () => undefined;
  try {
    return read();
  } finally {
    restore();
    if (theme === undefined) delete dataset['theme'];
    else dataset['theme'] = theme;
    // Force a style recalculation before turning transitions back on.
    void getComputedStyle(document.body).color;
    document.body.getBoundingClientRect();
    if (motion === undefined) delete dataset['motion'];
    else dataset['motion'] = motion;
  }
}

/**
 * Activates the term patterns, which are in the media rules that apply to both print and forced colors. Returns a
 * function that undoes this.
 */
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
  const left = MARGIN + 2 * BULLET_RADIUS + 14;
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

/** Draws the term's number in a colored circle. */
function bullet(term: number): SVGElement {
  const group = createSvgElement('g', { transform: `translate(${MARGIN + BULLET_RADIUS} ${CAPTION / 2})` });
  const slot = termColorSlot(term);
  const [fill, on] = slot === 0 ? ['--surface', '--ink'] : [`--t${slot}`, `--t${slot}-on`];
  const size = term > 99 ? 18 : 26;
  const attributes = { y: 9, 'text-anchor': 'middle', 'font-size': size, 'font-weight': 700, fill: tokenColor(on!) };
  const number = fitted(String(term), attributes, 2 * BULLET_RADIUS);
  group.append(
    createSvgElement('circle', {
      r: BULLET_RADIUS,
      fill: tokenColor(fill!),
      stroke: tokenColor('--ink'),
      'stroke-width': 2,
    }),
    number,
  );
  return group;
}

function drawFooter({ link, time }: Caption, into: SVGElement, { x, y, width, height }: SvgRect): void {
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
