/** A line that may have been misread runs as it always has, and gets a note. See `hints/open-doubts.ts`. */
import type { FileExpect } from '../file/types.ts';

export interface Doubt {
  readonly note: string;
  /** What else the line may claim. If all of that is true after the line, there is no note. */
  readonly unlessTrue?: readonly FileExpect[];
  /** A server and an entry. If the server has stored the entry at some time, there is no note. */
  readonly unlessStored?: readonly [server: string, entry: string];
}
