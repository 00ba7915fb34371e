/** Decompresses a gzip file, such as a rotated log, into memory. */
import { type LogInput, requireSizeWithinLimit } from './log-input.ts';

/** Small, because the stream expands all of one write at the same time, by a factor of up to 1,000. */
const WRITE_BYTES = 2 ** 14;

export const isGzip = (head: Uint8Array): boolean => head[0] === 0x1f && head[1] === 0x8b;

/** `otherBytes` is the size of the other files. A damaged file yields the part before the damage. */
export async function gunzip(input: LogInput, otherBytes: number): Promise<{ input: LogInput; isDamaged: boolean }> {
  const { writable, readable } = new DecompressionStream('gzip');
  const reader = readable.getReader();
  const writer = writable.getWriter();
  const writeAll = async (): Promise<void> => {
    for (let start = 0; start < input.size; start += WRITE_BYTES)
      await writer.write(await input.read(start, start + WRITE_BYTES));
    await writer.close();
  };
  // Aborting passes the error on to the reader.
  writeAll().catch(() => writer.abort().catch(() => {}));

  const chunks: Chunk[] = [];
  let size = 0;
  for (;;) {
    const result = await reader.read().catch(() => null);
    if (result === null || result.done) {
      const read = async (start: number, end: number) => copyRange(chunks, start, Math.min(end, size));
      return { input: { name: input.name, size, read }, isDamaged: result === null };
    }
    chunks.push({ start: size, bytes: result.value });
    size += result.value.length;
    try {
      requireSizeWithinLimit(otherBytes + size);
    } catch (error) {
      await reader.cancel();
      throw error;
    }
  }
}

interface Chunk {
  readonly start: number;
  readonly bytes: Uint8Array;
}

/** The chunks are never joined, because that would double the memory. */
function copyRange(chunks: readonly Chunk[], start: number, end: number): Uint8Array {
  const range = new Uint8Array(Math.max(0, end - start));
  for (const chunk of chunks) {
    if (chunk.start >= end) break;
    if (chunk.start + chunk.bytes.length <= start) continue;
    range.set(
      chunk.bytes.subarray(Math.max(0, start - chunk.start), end - chunk.start),
      Math.max(0, chunk.start - start),
    );
  }
  return range;
}
