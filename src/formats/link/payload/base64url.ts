/** Base64url encoding. Its digits (A-Z, a-z, 0-9, `-` and `_`) need no escaping in a URL. */
const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** The value of each base64url digit, indexed by character code. Other characters map to -1. */
const VALUES = Int8Array.from({ length: 128 }, (_, code) => DIGITS.indexOf(String.fromCharCode(code)));

export function toBase64url(bytes: Uint8Array): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const remaining = bytes.length - i;
    const group = (bytes[i]! << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    text += DIGITS[group >>> 18]! + DIGITS[(group >>> 12) & 63]!;
    if (remaining > 1) text += DIGITS[(group >>> 6) & 63]!;
    if (remaining > 2) text += DIGITS[group & 63]!;
  }
  return text;
}

/** `text` must contain only base64url digits. Use `takeBase64urlPrefix` to ensure that. */
export function fromBase64url(text: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array((text.length * 3) >>> 2);
  let buffer = 0;
  let bits = 0;
  let length = 0;
  for (let i = 0; i < text.length; i++) {
    buffer = ((buffer << 6) | VALUES[text.charCodeAt(i)]!) & 0xffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes[length++] = (buffer >>> bits) & 0xff;
  }
  return bytes;
}

/** Returns the text up to the first character that is not a base64url digit. */
export function takeBase64urlPrefix(text: string): string {
  let length = 0;
  while (length < text.length && (VALUES[text.charCodeAt(length)] ?? -1) >= 0) length++;
  return text.slice(0, length);
}

/** Encodes a number below 2^24 as four base64url digits. */
export const encodeUint24 = (number: number): string =>
  [18, 12, 6, 0].map((shift) => DIGITS[(number >>> shift) & 63]!).join('');

export const decodeUint24 = (text: string): number =>
  [...text].reduce((number, digit) => number * 64 + DIGITS.indexOf(digit), 0);
