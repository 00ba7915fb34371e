/** Recognizes files that are not text. */
import { detectEncoding } from '../../formats/scenario/file/encoding.ts';

export const NOT_TEXT = 'The file is not text. If it is an archive, extract it first.';

/** In compressed data, a tenth of the bytes are control characters. */
const MAX_CONTROL_SHARE = 0.05;
/** An archive can store its files without compressing them. */
const ZIP_SIGNATURE: readonly number[] = [0x50, 0x4b, 3, 4];

const [BACKSPACE, CARRIAGE_RETURN, ESCAPE, SPACE] = [8, 13, 27, 32];

/** Backspace, white space and the escape that starts a color code all occur in text, so they don't count. */
const isControlByte = (byte: number): boolean =>
  byte < SPACE && (byte < BACKSPACE || byte > CARRIAGE_RETURN) && byte !== ESCAPE;

export function isBinary(firstBytes: Uint8Array): boolean {
  if (ZIP_SIGNATURE.every((byte, i) => firstBytes[i] === byte)) return true;
  if (detectEncoding(firstBytes) !== 'utf-8') return false;
  const content = firstBytes.filter((byte) => byte !== 0);
  const controls = content.filter(isControlByte);
  return controls.length > content.length * MAX_CONTROL_SHARE;
}
