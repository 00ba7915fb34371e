/** Compresses link payloads with the compression streams that browsers and Node provide. */

/** Guards against decompression bombs. No real run comes close to this size. */
export const MAX_INFLATED_BYTES = 4_000_000;

export async function deflate(text: string): Promise<Uint8Array> {
  const chunks = await pipeThrough(new CompressionStream('deflate-raw'), new TextEncoder().encode(text), Infinity);
  return concatChunks(chunks!);
}

/**
 * Returns `tooLarge` if the output exceeds `MAX_INFLATED_BYTES`, and `damaged` if the bytes are not deflated UTF-8
 * text.
 */
export async function inflate(bytes: Uint8Array<ArrayBuffer>): Promise<{ text: string } | 'tooLarge' | 'damaged'> {
  try {
    const chunks = await pipeThrough(new DecompressionStream('deflate-raw'), bytes, MAX_INFLATED_BYTES);
    if (chunks === null) return 'tooLarge';
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(concatChunks(chunks)) };
  } catch {
    return 'damaged';
  }
}

/** Pipes `bytes` through the stream. Cancels it and returns null as soon as the output exceeds `maxBytes`. */
async function pipeThrough(
  { writable, readable }: CompressionStream | DecompressionStream,
  bytes: Uint8Array<ArrayBuffer>,
  maxBytes: number,
): Promise<Uint8Array[] | null> {
  const writer = writable.getWriter();
  // Write errors can be ignored here, because the reader reports them too.
  const pendingWrite = Promise.all([writer.write(bytes), writer.close()]).catch(() => {});
  const reader = readable.getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    chunks.push(value);
    length += value.length;
    if (length > maxBytes) {
      await reader.cancel().catch(() => {});
      return null;
    }
  }
  await pendingWrite;
  return chunks;
}

function concatChunks(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((length, chunk) => length + chunk.length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}
