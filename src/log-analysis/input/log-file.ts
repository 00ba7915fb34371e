/**
 * Reads a file as lines, one slice at a time. Only the position of each slice is kept, so that any line can be read
 * again without keeping the text in memory.
 */
import { detectEncoding } from '../../formats/scenario/file/encoding.ts';
import { removeTerminalCodes } from './terminal-codes.ts';
import type { LogInput } from './log-input.ts';

/** All lengths in bytes are even, so that a slice never ends inside a UTF-16 code unit. */
const SLICE_BYTES = 2 ** 18;
/** The rest of a longer line is skipped. */
export const MAX_LINE_BYTES = 2 ** 23;
const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;

/** Available in browsers and in Node. This module has no DOM types. */
declare const TextDecoder: new (encoding: string) => { decode(bytes: Uint8Array): string };

/** Consecutive whole lines. `start` and `end` are offsets in bytes. */
interface SlicePosition {
  readonly start: number;
  readonly end: number;
  readonly firstLine: number;
}

export interface LineSlice {
  readonly firstLine: number;
  readonly lines: readonly string[];
  /** The offset in bytes at which the next slice starts. */
  readonly next: number;
  /** Whether the slice is one line that was longer than `MAX_LINE_BYTES`. */
  readonly isTruncated: boolean;
}

export class LogFile {
  /** The number of lines that `scan` has passed. */
  lineCount = 0;
  readonly #input: LogInput;
  readonly #encoding: string;
  readonly #lineBreak: number;
  readonly #positions: SlicePosition[] = [];
  #cached: { readonly position: SlicePosition; readonly lines: readonly string[] } | null = null;

  /** `head` is the beginning of the file. */
  constructor(input: LogInput, head: Uint8Array) {
    this.#input = input;
    this.#encoding = detectEncoding(head);
    // A carriage return by itself ends a line only in a file without line feeds, so that line numbers match grep's.
    this.#lineBreak = !head.includes(LINE_FEED) && head.includes(CARRIAGE_RETURN) ? CARRIAGE_RETURN : LINE_FEED;
  }

  /** Reads the whole file. Call it once, before `readLines`. */
  async *scan(): AsyncGenerator<LineSlice> {
    const { size } = this.#input;
    for (let start = 0; start < size;) {
      const { bytes, next } = await this.#readSlice(start);
      const firstLine = this.lineCount + 1;
      const end = start + bytes.length;
      const lines = this.#splitLines(bytes);
      this.#positions.push({ start, end, firstLine });
      this.lineCount += lines.length;
      yield { firstLine, lines, next, isTruncated: bytes.length === MAX_LINE_BYTES && next > end };
      start = next;
    }
  }

  /** Returns up to `count` lines. `firstLine` is counted from 1. */
  async readLines(firstLine: number, count: number): Promise<string[]> {
    let result: string[] = [];
    const firstSlice = this.#positions.findLastIndex((position) => position.firstLine <= firstLine);
    for (const position of this.#positions.slice(Math.max(0, firstSlice))) {
      if (position.firstLine >= firstLine + count) break;
      const lines =
        this.#cached?.position === position
          ? this.#cached.lines
          : this.#splitLines(await this.#input.read(position.start, position.end));
      this.#cached = { position, lines };
      const offset = firstLine - position.firstLine;
      result = result.concat(lines.slice(Math.max(0, offset), offset + count));
    }
    return result;
  }

  async #readSlice(start: number): Promise<{ bytes: Uint8Array; next: number }> {
    let bytes = await this.#input.read(start, start + SLICE_BYTES);
    for (let length = SLICE_BYTES; ; length *= 2) {
      if (bytes.length < length) return { bytes, next: this.#input.size };
      // Once the slice has grown for a long line, it ends with that line.
      const end = length === SLICE_BYTES ? this.#endOfLastLine(bytes) : this.#endOfFirstLine(bytes);
      if (end > 0) return { bytes: bytes.subarray(0, end), next: start + end };
      if (length === MAX_LINE_BYTES) return { bytes, next: await this.#skipLine(start + length) };
      bytes = await this.#input.read(start, start + length * 2);
    }
  }

  async #skipLine(from: number): Promise<number> {
    for (let start = from; start < this.#input.size; start += SLICE_BYTES) {
      const end = this.#endOfFirstLine(await this.#input.read(start, start + SLICE_BYTES));
      if (end > 0) return start + end;
    }
    return this.#input.size;
  }

  #endOfFirstLine(bytes: Uint8Array): number {
    for (let i = bytes.indexOf(this.#lineBreak); i >= 0; i = bytes.indexOf(this.#lineBreak, i + 1)) {
      const end = this.#endOfLineBreak(bytes, i);
      if (end > 0) return end;
    }
    return 0;
  }

  #endOfLastLine(bytes: Uint8Array): number {
    for (let i = bytes.length - 1; i >= 0; i--) {
      const end = bytes[i] === this.#lineBreak ? this.#endOfLineBreak(bytes, i) : 0;
      if (end > 0) return end;
    }
    return 0;
  }

  /** Returns 0 if the byte at `index` is half of another character in UTF-16. */
  #endOfLineBreak(bytes: Uint8Array, index: number): number {
    if (this.#encoding === 'utf-8') return index + 1;
    if (this.#encoding === 'utf-16le') return index % 2 === 0 && bytes[index + 1] === 0 ? index + 2 : 0;
    return index % 2 === 1 && bytes[index - 1] === 0 ? index + 1 : 0;
  }

  #splitLines(bytes: Uint8Array): string[] {
    const text = removeTerminalCodes(new TextDecoder(this.#encoding).decode(bytes));
    const lines = text.split(String.fromCharCode(this.#lineBreak));
    if (lines.at(-1) === '') lines.pop();
    return text.includes('\r') ? lines.map((line) => line.trimEnd()) : lines;
  }
}
