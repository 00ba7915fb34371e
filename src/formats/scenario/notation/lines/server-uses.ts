/** Tells whether a story uses a doubtful word as a server, which proves that the word is a name. */
import { nameKey } from '../../../server-names.ts';
import type { Cast } from '../cast.ts';
import { readCheckLine } from './check-lines.ts';
import type { SourceLine } from '../source/source-lines.ts';
import { readStartLine } from './start-lines.ts';
import { readStepLine } from './step-reader.ts';

/** A valid name, so that a line can still add servers, and one that no story has. */
const PLACEHOLDER = 'ǂǂ';

/** A line that was understood, and the cast before it. */
export interface UnderstoodLine {
  readonly line: SourceLine;
  readonly cast: Cast;
}

/** The word may also be a value or a number there, so the line must be unreadable without the server. */
export function usesServer({ line: { field, tokens }, cast }: UnderstoodLine, name: string): boolean {
  const position = cast.names.findIndex((known) => nameKey(known) === nameKey(name));
  if (field !== undefined || position < 0 || !tokens.some(({ text }) => nameKey(text) === nameKey(name))) return false;
  const without = { ...cast, names: cast.names.with(position, PLACEHOLDER) };
  return (
    !readStepLine(tokens, without).ok &&
    !readCheckLine(tokens.slice(tokens[0]!.word === 'final' ? 2 : 1), without).ok &&
    !readStartLine(tokens, without, 0, new Map()).ok
  );
}
