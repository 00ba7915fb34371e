import type { FormatReader } from '../observation.ts';
import { createStateLineReader } from '../readers/state-lines/reader.ts';

/** Reads files, which are given by name, with only the reader for state lines. */
export function readStateLines(files: Readonly<Record<string, readonly string[]>>): ReturnType<FormatReader['finish']> {
  const reader = createStateLineReader(Object.keys(files));
  Object.values(files).forEach((lines, file) => lines.forEach((text, i) => reader.readLine(text, file, i + 1)));
  return reader.finish();
}
