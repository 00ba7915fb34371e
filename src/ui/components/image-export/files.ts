/** Pictures as files, names of files, and files on their way to the reader's disk. */
import mono from '@fontsource-variable/atkinson-hyperlegible-mono/files/atkinson-hyperlegible-mono-latin-wght-normal.woff2?url';
import ui from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?url';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { State } from '../../store/index.ts';
import type { ExportSubject } from './regions.ts';
import { createSvgElement } from './svg.ts';

/** Pixels of a PNG for each of the picture. */
const DENSITY = 2;

/** A picture that needs nothing from anywhere: its fonts are in it. */
export async function svgFile(picture: SVGSVGElement): Promise<Blob> {
  const whole = picture.cloneNode(true) as SVGSVGElement;
  const style = createSvgElement('style');
  style.textContent = await fontFaces();
  whole.prepend(style);
  return new Blob([new XMLSerializer().serializeToString(whole)], { type: 'image/svg+xml' });
}

export async function pngFile(picture: SVGSVGElement): Promise<Blob> {
  const { width, height } = picture.viewBox.baseVal;
  const address = URL.createObjectURL(await svgFile(picture));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = Math.round(width * DENSITY);
    canvas.height = Math.round(height * DENSITY);
    const context = canvas.getContext('2d');
    if (!context) throw new Error('This browser can’t create PNG images. Use SVG instead.');
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((done, fail) =>
      canvas.toBlob(
        (blob) => (blob ? done(blob) : fail(new Error('The image is too large to save as a PNG. Use SVG instead.'))),
        'image/png',
      ),
    );
  } finally {
    URL.revokeObjectURL(address);
  }
}

/** Hands a file to the browser's downloads. */
export function saveFile(file: Blob, name: string): void {
  const anchor = document.createElement('a');
  anchor.href = URL.createObjectURL(file);
  anchor.download = name;
  anchor.click();
  // Safari begins to read it later than the click.
  setTimeout(() => URL.revokeObjectURL(anchor.href), 60_000);
}

/**
 * 'raftarium-figure-8-logs-1.288s.svg': what is open, the part that a picture shows, the moment, the kind of file. Every
 * file system takes it.
 */
export function exportFileName(
  state: Pick<State, 'scenario' | 'run' | 'size' | 'clock'>,
  ending: string,
  motif: ExportSubject = 'all',
): string {
  const part = motif === 'all' ? '' : `-${slugify(motif)}`;
  return `raftarium-${subject(state)}${part}-${formatClock(state.clock)}s.${ending}`;
}

function subject({ scenario, run, size }: Pick<State, 'scenario' | 'run' | 'size'>): string {
  return slugify(scenario?.name ?? '') || slugify(scenario?.title ?? '') || `${size}-servers-seed-${run?.seed ?? 0}`;
}

/** Small letters, digits and hyphens, cut at a word where it is long. */
export function slugify(text: string): string {
  const words = text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
  return words.length <= 48 ? words : words.slice(0, 48).replace(/-[^-]*$/, '');
}

async function fontFaces(): Promise<string> {
  const faces = await Promise.all([face('Atkinson Hyperlegible Next', ui), face('Atkinson Hyperlegible Mono', mono)]);
  return faces.join('');
}

/** Without its font a picture is shown in the viewer's own. */
async function face(family: string, address: string): Promise<string> {
  const data = address.startsWith('data:') ? address : await asData(address).catch(() => '');
  return data && `@font-face{font-family:'${family}';font-weight:200 800;src:url(${data}) format('woff2')}`;
}

async function asData(address: string): Promise<string> {
  const font = await (await fetch(address)).blob();
  return new Promise((done, fail) => {
    const reader = new FileReader();
    reader.onload = () => done((reader.result as string).replace(/^data:[^;]*/, 'data:font/woff2'));
    reader.onerror = () => fail(reader.error ?? new Error('The font could not be read.'));
    reader.readAsDataURL(font);
  });
}
