/**
 * Prepares the text of an SVG for a PDF. jsPDF has no kerning and no fallback fonts, so the browser does the layout, and
 * each word is then placed by itself.
 */
import { createSvgElement } from '../image-export/svg.ts';
import { whileOffscreen } from './slide-painter.ts';

interface Word {
  readonly text: string;
  readonly x: number;
  /** The baseline. */
  readonly y: number;
  readonly width: number;
  readonly size: number;
  readonly isBold: boolean;
  readonly fill: string;
}

const MIN_BOLD_WEIGHT = 600;
/** Pixels per SVG unit, for a word that is drawn as an image. */
const IMAGE_DENSITY = 4;
/** The extent of such an image above the baseline and in total, as multiples of the font size. */
const [IMAGE_ASCENT, IMAGE_HEIGHT] = [1.1, 1.5];

/** A word with a character that the PDF's font lacks, such as a Chinese one in a user's note, becomes an image. */
export function splitTextIntoWords(svg: SVGSVGElement, family: string, hasGlyph: (character: string) => boolean): void {
  const texts = [...svg.querySelectorAll('text')];
  for (const text of texts) Object.assign(text.style, { whiteSpace: 'pre', fontKerning: 'none' });
  // The shadow root keeps the page's style sheets from overriding the attributes.
  const host = document.createElement('div');
  host.attachShadow({ mode: 'open' }).append(svg);
  const wordsByText = whileOffscreen(host, () => texts.map(wordsOf));
  for (const [i, text] of texts.entries()) {
    const group = createSvgElement('g');
    for (const { name, value } of text.attributes)
      if (/^(stroke.*|.*opacity|transform)$/.test(name)) group.setAttribute(name, value);
    for (const word of wordsByText[i]!)
      group.append([...word.text].every(hasGlyph) ? wordAsText(word, family) : wordAsImage(word));
    text.replaceWith(group);
  }
}

function wordsOf(element: SVGTextElement): readonly Word[] {
  const words: Word[] = [];
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let offset = 0;
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode as Text;
    const { fontSize, fontWeight, fill } = getComputedStyle(parentElement!);
    const style = { size: Number.parseFloat(fontSize), isBold: Number(fontWeight) >= MIN_BOLD_WEIGHT, fill };
    for (const { 0: text, index } of data.matchAll(/\S+/g)) {
      const [first, last] = [offset + index, offset + index + text.length - 1];
      // In a right-to-left word, the last character is the leftmost.
      const x = Math.min(element.getExtentOfChar(first).x, element.getExtentOfChar(last).x);
      const { y } = element.getStartPositionOfChar(first);
      words.push({ text, x, y, width: element.getSubStringLength(first, text.length), ...style });
    }
    offset += data.length;
  }
  return words;
}

function wordAsText({ text, x, y, size, isBold, fill }: Word, family: string): SVGElement {
  const font = { 'font-family': family, 'font-size': size, 'font-weight': isBold ? 'bold' : 'normal' };
  const element = createSvgElement('text', { x, y, fill, 'text-anchor': 'start', ...font });
  element.textContent = text;
  return element;
}

function wordAsImage({ text, x, y, width, size, isBold, fill }: Word): SVGElement {
  const canvas = document.createElement('canvas');
  canvas.width = Math.ceil((width + 1) * IMAGE_DENSITY);
  canvas.height = Math.ceil(IMAGE_HEIGHT * size * IMAGE_DENSITY);
  const context = canvas.getContext('2d')!;
  context.scale(IMAGE_DENSITY, IMAGE_DENSITY);
  context.font = `${isBold ? 700 : 400} ${size}px ${getComputedStyle(document.body).fontFamily}`;
  context.fillStyle = fill;
  if (fill !== 'none') context.fillText(text, 0, IMAGE_ASCENT * size);
  return createSvgElement('image', {
    href: canvas.toDataURL(),
    x,
    y: y - IMAGE_ASCENT * size,
    width: canvas.width / IMAGE_DENSITY,
    height: canvas.height / IMAGE_DENSITY,
  });
}
