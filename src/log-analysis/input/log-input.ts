/** A file to analyze, whether it is on a disk, in a browser or in memory. */

export interface LogInput {
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  /** Returns the bytes from `start` up to `end`, or fewer at the end of the file. */
  read(start: number, end: number): Promise<Uint8Array>;
}

/** The limit for all files together, after decompression. */
export const MAX_INPUT_BYTES = 250_000_000;

export const inputFromBytes = (name: string, bytes: Uint8Array): LogInput => ({
  name,
  size: bytes.length,
  read: async (start, end) => bytes.subarray(start, end),
});

export const inputFromText = (name: string, text: string): LogInput =>
  inputFromBytes(name, new TextEncoder().encode(text));

/** Thrown if the input cannot be analyzed at all. The message is a sentence for the user. */
export class UnreadableInputError extends Error {}

export function requireSizeWithinLimit(size: number): void {
  if (size <= MAX_INPUT_BYTES) return;
  throw new UnreadableInputError(
    `The input is larger than the limit of ${MAX_INPUT_BYTES / 1_000_000} MB. Keep only the lines that mention Raft, for example with “grep -i raft”, or only the period that matters.`,
  );
}
