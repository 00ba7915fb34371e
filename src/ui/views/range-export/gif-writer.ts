/** Encodes a looping GIF one frame at a time. A frame stores only the pixels that changed, which keeps the file small. */
import { applyPalette, GIFEncoder, quantize } from 'gifenc';

/** The disposal method that draws the next frame on top of this one (GIF89a, §23). */
const KEEP_FRAME = 1;
/** A palette has 256 entries, and one stands for an unchanged pixel. */
const MAX_COLORS = 255;

export interface GifWriter {
  /** `duration` is in milliseconds. */
  addFrame(image: ImageData, duration: number): void;
  finish(): Blob;
}

export function createGifWriter(): GifWriter {
  const encoder = GIFEncoder();
  let previousPixels: Uint32Array | null = null;
  return {
    addFrame({ data, width, height }, duration) {
      const pixels = new Uint32Array(data.buffer);
      // The first pixel always counts as changed, so that the palette is never empty.
      const changed = [0];
      for (let i = 1; i < pixels.length; i++) if (pixels[i] !== previousPixels?.[i]) changed.push(i);
      const colors = new Uint8Array(new Uint32Array(changed).map((position) => pixels[position]!).buffer);
      const palette = quantize(colors, MAX_COLORS);
      const indexes = new Uint8Array(pixels.length).fill(palette.length);
      applyPalette(colors, palette).forEach((index, i) => (indexes[changed[i]!] = index));
      encoder.writeFrame(indexes, width, height, {
        palette: [...palette, [0, 0, 0]],
        delay: duration,
        transparent: previousPixels !== null,
        transparentIndex: palette.length,
        dispose: KEEP_FRAME,
      });
      previousPixels = pixels;
    },
    finish() {
      encoder.finish();
      return new Blob([encoder.bytes()], { type: 'image/gif' });
    },
  };
}
