/**
 * Rewrites a stroke in plain units, because only browsers support `pathLength` and `vector-effect: non-scaling-stroke`.
 */
import { roundCoordinate } from './svg.ts';

export function convertStrokeToPlainUnits(element: SVGElement, style: CSSStyleDeclaration, clone: SVGElement): void {
  if (!(element instanceof SVGGeometryElement)) return;
  clone.removeAttribute('pathLength');
  const [dashScale, widthScale] = strokeScalesOf(element, style);
  if (dashScale === 1 && widthScale === 1) return;
  clone.setAttribute('stroke-width', scaleLengths(style.strokeWidth, widthScale));
  if (style.strokeDasharray === 'none') return;
  clone.setAttribute('stroke-dasharray', scaleLengths(style.strokeDasharray, dashScale));
  clone.setAttribute('stroke-dashoffset', scaleLengths(style.strokeDashoffset, dashScale));
}

/** Returns the factors that convert dash lengths and the stroke width to the drawing's units. */
function strokeScalesOf(element: SVGGeometryElement, { vectorEffect }: CSSStyleDeclaration): readonly [number, number] {
  const declaredPathLength = element.pathLength.baseVal;
  const unitLength = declaredPathLength > 0 ? element.getTotalLength() / declaredPathLength : 1;
  const matrix = vectorEffect === 'non-scaling-stroke' ? element.getScreenCTM() : null;
  if (matrix === null) return [unitLength, 1];
  // This assumes that the line is horizontal, which is true of all our stretched lines.
  const { a, b, c, d } = matrix;
  const horizontalScale = Math.hypot(a, b);
  return horizontalScale === 0 ? [1, 1] : [unitLength / horizontalScale, horizontalScale / Math.abs(a * d - b * c)];
}

const scaleLengths = (lengths: string, factor: number): string =>
  lengths.replace(/-?[\d.]+(px)?/g, (length) => String(roundCoordinate(Number.parseFloat(length) * factor)));
