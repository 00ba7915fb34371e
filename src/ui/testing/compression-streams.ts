/**
 * Compression streams that do their work synchronously. Node's own use its thread pool, so a test could not tell when a page
 * has finished reading or writing a link.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib';

type ByteStreamClass = new () => TransformStream<Uint8Array, Uint8Array>;

function streamClassFor(convert: (bytes: Uint8Array) => Uint8Array): ByteStreamClass {
  return class extends TransformStream<Uint8Array, Uint8Array> {
    constructor() {
      const chunks: Uint8Array[] = [];
      super({
        transform: (chunk) => void chunks.push(chunk),
        flush: (controller) => controller.enqueue(convert(Buffer.concat(chunks))),
      });
    }
  };
}

export const SyncCompressionStream: ByteStreamClass = streamClassFor(deflateRawSync);
export const SyncDecompressionStream: ByteStreamClass = streamClassFor(inflateRawSync);
