/** The bytes of a file as text: UTF-8, or UTF-16 where the first two bytes say so. Other encodings are not guessed at. */
import type { TextProblem } from './problem.ts';

export type DecodedText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly problem: TextProblem };

/** Available in browsers and in Node. This module has no DOM types. */
declare const TextDecoder: new (
  encoding: string,
  options?: { readonly fatal: boolean },
) => { decode(bytes: Uint8Array): string };

/** Without a byte order mark, and with `\n` at the end of each line. */
export function decodeText(bytes: Uint8Array): DecodedText {
  const encoding = detectEncoding(bytes);
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (!text.includes('\0')) return { ok: true, text: withNewlines(text) };
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
  }
  // The decoder puts U+FFFD in the place of what it cannot read.
  const [sound = ''] = new TextDecoder(encoding).decode(bytes).split(/[\0\uFFFD]/, 1);
  const lines = withNewlines(sound).split('\n');
  const problem = 'The file is not valid UTF-8 at this position. Save it as plain text with UTF-8 encoding.';
  return { ok: false, problem: { line: lines.length, column: lines.at(-1)!.length + 1, path: '', problem } };
}

const withNewlines = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

/** Also for texts in which one byte that cannot be read does not matter. */
export function detectEncoding([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}
