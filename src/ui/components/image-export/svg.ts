/** Elements of a picture, made by hand, and their looks: outside of the page there is no style sheet. */
export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

export function createSvgElement<Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Readonly<Record<string, string | number>> = {},
) {
  const element = document.createElementNS(SVG_NAMESPACE, name);
  for (const [key, value] of Object.entries(attributes))
    element.setAttribute(key, typeof value === 'string' ? value : String(roundCoordinate(value)));
  return element;
}

/** Hundredths of a pixel are as fine as anybody sees, and shorter. */
export const roundCoordinate = (value: number): number => Math.round(value * 100) / 100;

export interface SvgRect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** What a picture is drawn into: where its corner lies on the screen, and the definitions that it refers to. */
export interface SvgSheet {
  left: number;
  top: number;
  readonly defs: SVGDefsElement;
  /** Ids of the page that were copied into `defs`. */
  readonly known: Set<string>;
  /** For ids of our own. */
  count: number;
}

/** Of shapes, with their initial values in SVG; a fill is always said. All are inherited. */
const INHERITED: Readonly<Record<string, string>> = {
  fill: '',
  'fill-opacity': '1',
  'fill-rule': 'nonzero',
  stroke: 'none',
  'stroke-width': '1px',
  'stroke-opacity': '1',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0px',
};
const OWN: Readonly<Record<string, string>> = { opacity: '1' };
const OF_TEXT: Readonly<Record<string, string>> = { 'text-anchor': 'start', 'text-decoration-line': 'none' };

export type SvgStyle = Readonly<Record<string, string>>;
export const DEFAULT_SVG_STYLE: SvgStyle = INHERITED;

/** Writes what differs from the look around it; the answer is the look inside. */
export function applyStyle(element: SVGElement, style: CSSStyleDeclaration, around: SvgStyle): SvgStyle {
  const inside: Record<string, string> = {};
  for (const name in INHERITED) {
    const value = (inside[name] = style.getPropertyValue(name));
    if (value !== around[name]) element.setAttribute(name, plain(value));
  }
  for (const name in OWN) {
    const value = style.getPropertyValue(name);
    if (value !== OWN[name]) element.setAttribute(name, plain(value));
  }
  if (element.tagName === 'text') applyTextStyle(element, style);
  return inside;
}

/** Letters: what the root of a picture does not say already. */
export function applyTextStyle(element: SVGElement, style: CSSStyleDeclaration): void {
  for (const name in OF_TEXT) {
    const value = style.getPropertyValue(name);
    if (value !== OF_TEXT[name]) element.setAttribute(name.replace('-line', ''), value);
  }
  if (isMono(style)) element.setAttribute('font-family', MONO_FONT_STACK);
  element.setAttribute('font-size', plain(style.fontSize));
  // Most programs know hundreds alone.
  const weight = Math.floor(Number(style.fontWeight) / 100) * 100;
  if (weight !== 400) element.setAttribute('font-weight', String(weight));
  if (style.fontVariantNumeric !== 'normal') element.setAttribute('font-variant', style.fontVariantNumeric);
}

/** Other programs have other fonts than the one in the file: the text keeps its width. */
export function fixTextWidth(text: SVGElement, width: number): void {
  if (width <= 0) return;
  text.setAttribute('textLength', String(roundCoordinate(width)));
  text.setAttribute('lengthAdjust', 'spacingAndGlyphs');
}

/** Arial is about as wide, for programs that do not fit a text. */
export const UI_FONT_STACK = "'Atkinson Hyperlegible Next', Arial, Helvetica, sans-serif";
export const MONO_FONT_STACK = "'Atkinson Hyperlegible Mono', ui-monospace, monospace";
const isMono = (style: CSSStyleDeclaration) => style.fontFamily.includes('Mono');

/** '5px, 4px' is '5, 4': attributes count in pixels anyway; a colour without its blanks. */
function plain(value: string): string {
  return toHexColor(value)
    .replace(/(\d)px/g, '$1')
    .replace(/url\("(#[^"]+)"\)/g, 'url($1)');
}

/** Every viewer knows '#10202b'. */
export function toHexColor(colour: string): string {
  const parts = /^rgb\((\d+), (\d+), (\d+)\)$/.exec(colour)?.slice(1);
  return parts ? `#${parts.map((part) => Number(part).toString(16).padStart(2, '0')).join('')}` : colour;
}

/** Nothing is to be seen of it: transparent in whatever notation. */
export const isTransparent = (colour: string): boolean => colour === 'transparent' || /^rgba\(.*, 0\)$/.test(colour);

/** A colour of the tokens as it is now: while a picture is drawn, that of print. */
export const tokenColor = (token: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(token).trim();

let canvas: CanvasRenderingContext2D | null = null;

/** A text as the browser sets it; undefined where there is no canvas to try it on. */
export function measureText(text: string, font: string): TextMetrics | undefined {
  canvas ??= document.createElement('canvas').getContext('2d');
  if (canvas) canvas.font = font;
  return canvas?.measureText(text);
}
