/** Decodes a file as UTF-8, or as UTF-16 if it starts with that byte order mark. Other encodings are rejected. */
import type { TextProblem } from './problem.ts';

export type DecodedText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly problem: TextProblem };

/** Removes the byte order mark and converts line endings to LF. */
export function decodeText(bytes: Uint8Array): DecodedText {
  const encoding = detectEncoding(bytes);
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (!text.includes('\0')) return { ok: true, text: normalizeNewlines(text) };
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
  }
  // To locate the error, decode again without `fatal`, which replaces invalid bytes with U+FFFD.
  const [validPrefix = ''] = new TextDecoder(encoding).decode(bytes).split(/[\0\uFFFD]/, 1);
  const lines = normalizeNewlines(validPrefix).split('\n');
  const problem = 'The file is not valid UTF-8 at this position. Save it as plain text with UTF-8 encoding.';
  // The empty `path` says that the problem is in no particular field.
  return { ok: false, problem: { line: lines.length, column: lines.at(-1)!.length + 1, path: '', problem } };
}

const normalizeNewlines = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

/** Returns the encoding that the byte order mark indicates, or UTF-8 if there is none. */
export function detectEncoding([firstByte, secondByte]: Uint8Array): string {
  if (firstByte === 0xff && secondByte === 0xfe) return 'utf-16le';
  return firstByte === 0xfe && secondByte === 0xff ? 'utf-16be' : 'utf-8';
}
