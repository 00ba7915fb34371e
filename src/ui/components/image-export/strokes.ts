/** Rewrites a stroke's dashes in plain units, because only browsers support `pathLength`. */
import { roundCoordinate } from './svg.ts';

export function convertDashesToUserUnits(element: SVGElement, style: CSSStyleDeclaration, clone: SVGElement): void {
  if (!(element instanceof SVGGeometryElement)) return;
  clone.removeAttribute('pathLength');
  const declaredPathLength = element.pathLength.baseVal;
  if (!(declaredPathLength > 0) || style.strokeDasharray === 'none') return;
  const unitLength = element.getTotalLength() / declaredPathLength;
  clone.setAttribute('stroke-dasharray', scaleLengths(style.strokeDasharray, unitLength));
  clone.setAttribute('stroke-dashoffset', scaleLengths(style.strokeDashoffset, unitLength));
}

const scaleLengths = (lengths: string, factor: number): string =>
  lengths.replace(/-?[\d.]+(px)?/g, (length) => String(roundCoordinate(Number.parseFloat(length) * factor)));
