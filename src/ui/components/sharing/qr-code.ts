/** A QR code of a text, as numbers and a path: the picture is drawn by whoever shows it. */
import { encode } from 'uqr';

export interface QrCode {
  /** 1 to 40: how dense it is. */
  readonly version: number;
  /** Modules along a side, with the quiet zone around them. */
  readonly size: number;
  /** The dark modules, one unit each. */
  readonly path: string;
}

/** Of light modules around the code; scanners need so many (ISO/IEC 18004, 9.1). */
export const QR_QUIET_ZONE = 4;
/** A phone reads no denser one from the back rows of a room (design §7). */
export const QR_MAX_READABLE_VERSION = 15;

/**
 * The code of a text; null when it fits none. It corrects 15 % as long as that keeps it coarse, else 7 %: on a
 * projector larger modules help more than redundant ones.
 */
export function encodeQrCode(text: string): QrCode | null {
  const code = fitted(text, { ecc: 'M', maxVersion: QR_MAX_READABLE_VERSION }) ?? fitted(text, { ecc: 'L' });
  return code && { version: code.version, size: code.size, path: runs(code.data) };
}

/** Null where it has no room. */
function fitted(text: string, options: { readonly ecc: 'M' | 'L'; readonly maxVersion?: number }) {
  try {
    return encode(text, { ...options, border: QR_QUIET_ZONE });
  } catch {
    return null;
  }
}

/** Neighbours in a row are one rectangle, so that no hairline shows between them. */
function runs(rows: readonly (readonly boolean[])[]): string {
  let path = '';
  rows.forEach((row, y) => {
    for (let x = 0; x < row.length;) {
      const from = x;
      while (row[x]) x++;
      if (x > from) path += `M${from},${y}h${x - from}v1h-${x - from}z`;
      else x++;
    }
  });
  return path;
}
