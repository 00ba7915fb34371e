/** Turns an exported image into an SVG or PNG file, names files, and downloads them. */
import monoFontUrl from '@fontsource-variable/atkinson-hyperlegible-mono/files/atkinson-hyperlegible-mono-latin-wght-normal.woff2?url';
import uiFontUrl from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?url';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { State } from '../../store/index.ts';
import type { ExportScope } from './regions.ts';
import { createSvgElement } from './svg.ts';

/** PNG pixels per SVG unit. */
const PIXEL_DENSITY = 2;

/** Creates a self-contained SVG file, with the fonts embedded. */
export async function createSvgFile(picture: SVGSVGElement): Promise<Blob> {
  const copy = picture.cloneNode(true) as SVGSVGElement;
  const style = createSvgElement('style');
  style.textContent = await fontFaces();
  copy.prepend(style);
  return new Blob([new XMLSerializer().serializeToString(copy)], { type: 'image/svg+xml' });
}

export async function createPngFile(picture: SVGSVGElement): Promise<Blob> {
  const { width, height } = picture.viewBox.baseVal;
  const url = URL.createObjectURL(await createSvgFile(picture));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = Math.round(width * PIXEL_DENSITY);
    canvas.height = Math.round(height * PIXEL_DENSITY);
    const context = canvas.getContext('2d');
    if (!context) throw new Error('This browser can’t create PNG images. Use SVG instead.');
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve, reject) =>
      canvas.toBlob(
        (blob) =>
          blob ? resolve(blob) : reject(new Error('The image is too large to save as a PNG. Use SVG instead.')),
        'image/png',
      ),
    );
  } finally {
    URL.revokeObjectURL(url);
  }
}

/** Starts a download of the file. */
export function saveFile(file: Blob, name: string): void {
  const anchor = document.createElement('a');
  anchor.href = URL.createObjectURL(file);
  anchor.download = name;
  anchor.click();
  // Safari doesn't start reading the URL until some time after the click.
  setTimeout(() => URL.revokeObjectURL(anchor.href), 60_000);
}

/**
 * Returns a file name such as 'raftarium-figure-8-logs-1.288s.svg', made of the scenario, the exported view and the
 * simulated time. The name is valid on every file system.
 */
export function exportFileName(
  state: Pick<State, 'scenario' | 'run' | 'serverCount' | 'clock'>,
  extension: string,
  scope: ExportScope = 'all',
): string {
  const viewSuffix = scope === 'all' ? '' : `-${slugify(scope)}`;
  return `raftarium-${runName(state)}${viewSuffix}-${formatClock(state.clock)}s.${extension}`;
}

function runName({ scenario, run, serverCount }: Pick<State, 'scenario' | 'run' | 'serverCount'>): string {
  return (
    slugify(scenario?.name ?? '') || slugify(scenario?.title ?? '') || `${serverCount}-servers-seed-${run?.seed ?? 0}`
  );
}

/** Reduces text to lowercase letters, digits and hyphens. A long result is shortened at a word boundary. */
export function slugify(text: string): string {
  const slug = text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
  return slug.length <= 48 ? slug : slug.slice(0, 48).replace(/-[^-]*$/, '');
}

async function fontFaces(): Promise<string> {
  const faces = await Promise.all([
    fontFaceRule('Atkinson Hyperlegible Next', uiFontUrl),
    fontFaceRule('Atkinson Hyperlegible Mono', monoFontUrl),
  ]);
  return faces.join('');
}

/**
 * Returns an `@font-face` rule with the font embedded. If the font can't be loaded, returns '', and the image uses a
 * fallback font.
 */
async function fontFaceRule(family: string, url: string): Promise<string> {
  const data = url.startsWith('data:') ? url : await fetchAsDataUrl(url).catch(() => '');
  return data && `@font-face{font-family:'${family}';font-weight:200 800;src:url(${data}) format('woff2')}`;
}

async function fetchAsDataUrl(url: string): Promise<string> {
  const font = await (await fetch(url)).blob();
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve((reader.result as string).replace(/^data:[^;]*/, 'data:font/woff2'));
    reader.onerror = () => reject(reader.error ?? new Error('The font could not be read.'));
    reader.readAsDataURL(font);
  });
}
