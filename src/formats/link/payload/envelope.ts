/**
 * What surrounds the payload of a link: how long the link is and a checksum, so that one that was cut short or changed on
 * its way can be told as such. `1`, four digits of length, four of checksum, then the compressed payload.
 */
import { takeBase64urlPrefix, fromBase64url, decodeUint24, toBase64url, encodeUint24 } from './base64url.ts';
import { deflate, inflate } from './deflate.ts';
import { linkMessages } from '../messages.ts';

/** The version of the form; it changes with every change that an older reader would misread. */
export const LINK_VERSION = '1';
const HEAD = 8;
/** `#` and the version. */
const PREFIX = 2;
/** Four digits of length reach no further, nor does any address bar. */
const LONGEST = 0xffffff;
/** A length that says more was changed on its way: browsers open no address of more than two million characters. */
const MAX_OPENED = 2_097_152;

/** The whole hash; the text must not make it longer than 16 million characters. */
export async function wrapPayload(text: string): Promise<string> {
  return wrapBytes(await deflate(text));
}

export function wrapBytes(bytes: Uint8Array): string {
  const digits = toBase64url(bytes);
  // Where links are made clickable, `-` or `_` at the end often stays outside. Three bytes are four digits: where they end
  // so, one more adds no byte.
  const body = /[-_]$/.test(digits) ? `${digits}A` : digits;
  const length = encodeUint24(Math.min(PREFIX + HEAD + body.length, LONGEST));
  return `#${LINK_VERSION}${length}${checksum(length + body)}${body}`;
}

/** `text`: what stands behind the version. What follows the payload is no part of it and does no harm. */
export async function unwrapPayload(text: string): Promise<{ text: string } | { problem: string }> {
  const read = readings(text).map(bodyOf);
  const found = read.find((one) => 'body' in one) ?? read[0]!;
  if ('problem' in found) return found;
  const inflated = await inflate(fromBase64url(found.body));
  if (inflated === 'tooLarge') return { problem: linkMessages.tooLarge };
  // Its checksum is right: nobody has damaged it on the way.
  return inflated === 'damaged' ? { problem: linkMessages.notARun(linkMessages.listExpected) } : inflated;
}

/** What arrived, first as it stands there, then as it may have been: the checksum tells which is right. */
function readings(text: string): readonly string[] {
  // Word processors make one dash of two hyphens, some of three or of one.
  const hyphens = /[–—]/.test(text) ? ['--', '---', '-'] : [''];
  return hyphens.flatMap((those) => {
    // Some programs write the other two digits in their older forms.
    const arrived = takeBase64urlPrefix(text.replaceAll(/[–—]/g, those).replaceAll('+', '-').replaceAll('/', '_'));
    // The last letter of an older link, where it stayed outside of what was clicked.
    return [arrived, `${arrived}-`, `${arrived}_`];
  });
}

function bodyOf(arrived: string): { body: string } | { problem: string } {
  const length = arrived.slice(0, 4);
  const whole = decodeUint24(length) - PREFIX;
  if (arrived.length < whole && whole > MAX_OPENED) return { problem: linkMessages.wrongLength(whole + PREFIX) };
  if (arrived.length < HEAD || arrived.length < whole)
    return { problem: linkMessages.cutShort(arrived.length + PREFIX, arrived.length < HEAD ? null : whole + PREFIX) };
  const body = arrived.slice(HEAD, whole);
  return whole < HEAD || checksum(length + body) !== arrived.slice(4, HEAD)
    ? { problem: linkMessages.damaged }
    : { body };
}

/** FNV-1a, 24 bits of it: one changed character passes in one of sixteen million cases. */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return encodeUint24((hash ^ (hash >>> 24)) & 0xffffff);
}
