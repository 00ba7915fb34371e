/** The few web APIs that the link codec and the log reader need. Browsers, workers and Node all provide them. */

interface ByteTransform {
  readonly writable: {
    getWriter(): { write(chunk: Uint8Array): Promise<void>; close(): Promise<void>; abort(): Promise<void> };
  };
  readonly readable: {
    getReader(): {
      read(): Promise<{ done: true; value?: undefined } | { done: false; value: Uint8Array }>;
      cancel(): Promise<void>;
    };
  };
}

type CompressionStream = ByteTransform;
type DecompressionStream = ByteTransform;
declare const CompressionStream: new (format: 'deflate' | 'deflate-raw') => CompressionStream;
declare const DecompressionStream: new (format: 'deflate' | 'deflate-raw' | 'gzip') => DecompressionStream;
declare function btoa(bytes: string): string;
declare function atob(base64: string): string;
declare const TextEncoder: new () => { encode(text: string): Uint8Array<ArrayBuffer> };
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array, options?: { stream: boolean }): string };
