/** Boxes of the page (ground, border, outline) as shapes. */
import { toHexColor, isTransparent, createSvgElement, type SvgRect, type SvgSheet } from './svg.ts';

const SIDES = ['Top', 'Right', 'Bottom', 'Left'] as const;
const px = (text: string) => Number.parseFloat(text) || 0;

/** The box of an element or of its `::before` or `::after`; `rect` is its border box on the screen. */
export function drawBox(rect: SvgRect, style: CSSStyleDeclaration, into: SVGElement, sheet: SvgSheet): void {
  const x = rect.x - sheet.left;
  const y = rect.y - sheet.top;
  const { width, height } = rect;
  if (width <= 0 || height <= 0) return;
  const radius = px(style.borderTopLeftRadius);
  const fill = ground(style, sheet);
  const corners = polygonOf(style, { x, y, width, height });
  if (corners !== '') {
    // Cut to a polygon, the border shows only as its colour.
    const colour = px(style.borderTopWidth) > 0 ? toHexColor(style.borderTopColor) : fill;
    into.append(createSvgElement('path', { d: corners, fill: colour, 'fill-rule': 'nonzero' }));
    return;
  }
  const border = sameBorder(style);
  const inset = border / 2;
  if (fill !== 'none' || border > 0)
    into.append(
      createSvgElement('rect', {
        x: x + inset,
        y: y + inset,
        width: Math.max(0, width - border),
        height: Math.max(0, height - border),
        ...(radius > 0 && { rx: Math.max(0, radius - inset) }),
        fill,
        ...(border > 0 && {
          stroke: toHexColor(style.borderTopColor),
          'stroke-width': border,
          ...dashes(style.borderTopStyle, border),
        }),
      }),
    );
  if (border === 0) drawSides({ x, y, width, height }, style, into);
  drawOutline({ x, y, width, height }, radius, style, into);
}

/** Its width where all four sides are one border that can be seen; else 0. */
function sameBorder(style: CSSStyleDeclaration): number {
  const width = px(style.borderTopWidth);
  const alike = SIDES.every(
    (side) =>
      style[`border${side}Width`] === style.borderTopWidth && style[`border${side}Color`] === style.borderTopColor,
  );
  return alike && style.borderTopStyle !== 'none' && !isTransparent(style.borderTopColor) ? width : 0;
}

function drawSides({ x, y, width, height }: SvgRect, style: CSSStyleDeclaration, into: SVGElement): void {
  for (const side of SIDES) {
    const thick = px(style[`border${side}Width`]);
    const colour = style[`border${side}Color`];
    if (thick === 0 || style[`border${side}Style`] === 'none' || isTransparent(colour)) continue;
    const d = {
      Top: `M${x},${y + thick / 2}h${width}`,
      Right: `M${x + width - thick / 2},${y}v${height}`,
      Bottom: `M${x},${y + height - thick / 2}h${width}`,
      Left: `M${x + thick / 2},${y}v${height}`,
    };
    into.append(
      createSvgElement('path', { d: d[side], stroke: toHexColor(colour), 'stroke-width': thick, fill: 'none' }),
    );
  }
}

function drawOutline({ x, y, width, height }: SvgRect, radius: number, style: CSSStyleDeclaration, into: SVGElement) {
  const thick = px(style.outlineWidth);
  if (style.outlineStyle === 'none' || thick === 0 || isTransparent(style.outlineColor)) return;
  const out = px(style.outlineOffset) + thick / 2;
  into.append(
    createSvgElement('rect', {
      x: x - out,
      y: y - out,
      width: width + 2 * out,
      height: height + 2 * out,
      rx: radius + out,
      fill: 'none',
      stroke: toHexColor(style.outlineColor),
      'stroke-width': thick,
      ...dashes(style.outlineStyle, thick),
    }),
  );
}

/** As browsers draw them: dashes twice as long as thick, dots as wide as thick. */
function dashes(kind: string, thick: number): { readonly 'stroke-dasharray'?: string } {
  if (kind === 'dashed') return { 'stroke-dasharray': `${2 * thick} ${1.6 * thick}` };
  return kind === 'dotted' ? { 'stroke-dasharray': `${thick} ${thick}` } : {};
}

/** The colour, or the gradient of two colours that the page uses for what is half full or fades. */
function ground(style: CSSStyleDeclaration, sheet: SvgSheet): string {
  const gradient = /^linear-gradient\((.*)\)$/.exec(style.backgroundImage)?.[1];
  if (gradient === undefined) return isTransparent(style.backgroundColor) ? 'none' : toHexColor(style.backgroundColor);
  const [first, ...rest] = gradient.split(/,(?![^(]*\))/).map((part) => part.trim());
  const turned = { 'to right': [0, 0, 1, 0], 'to left': [1, 0, 0, 0] }[first ?? ''];
  const [x1, y1, x2, y2] = turned ?? [0, 0, 0, 1];
  const stops = turned ? rest : [first ?? '', ...rest];
  const id = `ground-${++sheet.count}`;
  const element = createSvgElement('linearGradient', { id, x1: x1!, y1: y1!, x2: x2!, y2: y2! });
  stops.forEach((stop, i) => {
    const [, colour = '', at = ''] = /^(.*?\)|\w+)(?: ([\d.]+%))?$/.exec(stop) ?? [];
    element.append(
      createSvgElement('stop', {
        offset: at || `${(100 * i) / (stops.length - 1)}%`,
        // A fade to nothing keeps the colour that it comes from.
        ...(isTransparent(colour)
          ? { 'stop-color': toHexColor(/^(.*?\))/.exec(stops[0]!)?.[1] ?? ''), 'stop-opacity': 0 }
          : { 'stop-color': toHexColor(colour) }),
      }),
    );
  });
  sheet.defs.append(element);
  return `url(#${id})`;
}

/** The path of `clip-path: polygon(...)`; '' for no such thing. */
function polygonOf(style: CSSStyleDeclaration, { x, y, width, height }: SvgRect): string {
  const points = /^polygon\((.*)\)$/.exec(style.clipPath)?.[1];
  if (points === undefined) return '';
  const share = (text: string, whole: number) => (text.endsWith('%') ? (px(text) / 100) * whole : px(text));
  const corners = points.split(', ').map((point) => {
    const [left = '', top = ''] = point.split(' ');
    return `${x + share(left, width)},${y + share(top, height)}`;
  });
  return `M${corners.join('L')}z`;
}
