/** Strokes as every program draws them: only browsers know `pathLength`, and strokes that do not grow with their drawing. */
import { roundCoordinate } from './svg.ts';

export function plainStroke(element: SVGElement, style: CSSStyleDeclaration, twin: SVGElement): void {
  if (!(element instanceof SVGGeometryElement)) return;
  twin.removeAttribute('pathLength');
  const [along, across] = unitsOf(element, style);
  if (along === 1 && across === 1) return;
  twin.setAttribute('stroke-width', times(style.strokeWidth, across));
  if (style.strokeDasharray === 'none') return;
  twin.setAttribute('stroke-dasharray', times(style.strokeDasharray, along));
  twin.setAttribute('stroke-dashoffset', times(style.strokeDashoffset, along));
}

/** What a dash's length and a stroke's width are counted in, in units of the drawing. */
function unitsOf(element: SVGGeometryElement, { vectorEffect }: CSSStyleDeclaration): readonly [number, number] {
  const units = element.pathLength.baseVal;
  const each = units > 0 ? element.getTotalLength() / units : 1;
  const matrix = vectorEffect === 'non-scaling-stroke' ? element.getScreenCTM() : null;
  if (matrix === null) return [each, 1];
  // Lines that are stretched lie along x.
  const { a, b, c, d } = matrix;
  const stretched = Math.hypot(a, b);
  return stretched === 0 ? [1, 1] : [each / stretched, stretched / Math.abs(a * d - b * c)];
}

const times = (lengths: string, factor: number): string =>
  lengths.replace(/-?[\d.]+(px)?/g, (length) => String(roundCoordinate(Number.parseFloat(length) * factor)));
