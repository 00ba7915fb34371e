/**
 * Copies the page's inline SVG into an exported image, with its computed styles and the patterns that it references.
 */
import { plainStroke } from './strokes.ts';
import {
  applyStyle,
  fixTextWidth,
  type SvgStyle,
  createSvgElement,
  DEFAULT_SVG_STYLE,
  roundCoordinate,
  type SvgSheet,
} from './svg.ts';

/** Attributes that have no meaning outside the page. */
const LEFT_OUT = /^(class|style|role|tabindex|id|aria-.*|data-.*)$/;

/** Copies an `svg` element to the corresponding position in the image. */
export function copyInlineSvg(svg: SVGSVGElement, into: SVGElement, sheet: SvgSheet): void {
  const style = getComputedStyle(svg);
  const group = createSvgElement('g', { transform: viewBoxTransform(svg, sheet) });
  const inside = applyStyle(group, style, DEFAULT_SVG_STYLE);
  copyChildren(svg, group, inside, sheet);
  if (group.childElementCount > 0) into.append(group);
}

/**
 * Returns the transform from the element's coordinates to the image's, applying `viewBox` as a browser does (SVG 2,
 * §8.2).
 */
function viewBoxTransform(svg: SVGSVGElement, { left, top }: SvgSheet): string {
  const { x, y, width, height } = svg.getBoundingClientRect();
  const at = `translate(${roundCoordinate(x - left)} ${roundCoordinate(y - top)})`;
  const box = svg.viewBox.baseVal;
  if (!box || box.width === 0 || box.height === 0) return at;
  const [sx, sy] = [width / box.width, height / box.height];
  if (svg.getAttribute('preserveAspectRatio') === 'none')
    return `${at} scale(${sx} ${sy}) translate(${-box.x} ${-box.y})`;
  const scale = Math.min(sx, sy);
  const [dx, dy] = [(width - box.width * scale) / 2, (height - box.height * scale) / 2];
  return `${at} translate(${roundCoordinate(dx)} ${roundCoordinate(dy)}) scale(${scale}) translate(${-box.x} ${-box.y})`;
}

function copyChildren(from: Element, into: SVGElement, inherited: SvgStyle, sheet: SvgSheet): void {
  for (const child of from.children) if (child instanceof SVGElement) copy(child, into, inherited, sheet);
}

function copy(element: SVGElement, into: SVGElement, inherited: SvgStyle, sheet: SvgSheet): void {
  if (element.matches('defs, [data-control], [transform="scale(0)"]')) return;
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || style.opacity === '0') return;
  const clone = shallowClone(element);
  const inside = applyStyle(clone, style, inherited);
  plainStroke(element, style, clone);
  copyReferencedPatterns(inside, sheet);
  if (element instanceof SVGTextElement) copyText(element, clone);
  else copyChildren(element, clone, inside, sheet);
  if (isEmpty(clone)) return;
  if (style.paintOrder !== 'normal' && style.stroke !== 'none') into.append(splitOffStroke(clone));
  into.append(clone);
}

/**
 * Moves an element's stroke to a separate element that is drawn underneath, because few programs support `paint-order`.
 */
function splitOffStroke(clone: SVGElement): SVGElement {
  const edge = clone.cloneNode(true) as SVGElement;
  edge.setAttribute('fill', 'none');
  clone.setAttribute('stroke', 'none');
  return edge;
}

/** Clones an element without its children and without the attributes that only the page needs. */
function shallowClone(element: SVGElement): SVGElement {
  const clone = element.cloneNode(false) as SVGElement;
  for (const { name, value } of [...clone.attributes]) {
    if (LEFT_OUT.test(name)) clone.removeAttribute(name);
    // A percentage refers to the original `svg` element, so convert it to an absolute length.
    else if (value.endsWith('%')) clone.setAttribute(name, String(lengthOf(element, name)));
  }
  return clone;
}

function lengthOf(element: SVGElement, name: string): number {
  const length: unknown = Reflect.get(element, name);
  return length instanceof SVGAnimatedLength ? roundCoordinate(length.baseVal.value) : 0;
}

/** Copies text along with its `tspan` elements, which may have their own positions. */
function copyText(from: SVGTextContentElement, into: SVGElement): void {
  for (const node of from.childNodes) {
    if (node instanceof SVGTSpanElement) {
      const clone = shallowClone(node);
      copyText(node, clone);
      into.append(clone);
    } else if (node instanceof Text) into.append(node.data);
  }
  if (from.childElementCount === 0) fixTextWidth(into, from.getComputedTextLength());
}

const isEmpty = (element: SVGElement): boolean =>
  element.tagName === 'text'
    ? element.textContent === ''
    : element.tagName === 'g'
      ? element.childElementCount === 0
      : element.tagName === 'path' && !element.getAttribute('d');

/** Copies the patterns that a style's fill and stroke reference into the image's `defs`, once each. */
function copyReferencedPatterns(svgStyle: SvgStyle, sheet: SvgSheet): void {
  for (const value of [svgStyle['fill'], svgStyle['stroke']]) {
    const id = /url\("?#([^")]+)"?\)/.exec(value ?? '')?.[1];
    const source = id === undefined || sheet.known.has(id) ? null : document.getElementById(id);
    if (!id || !(source instanceof SVGElement)) continue;
    sheet.known.add(id);
    const clone = shallowClone(source);
    clone.id = id;
    copyChildren(source, clone, DEFAULT_SVG_STYLE, sheet);
    sheet.defs.append(clone);
  }
}
