/** Reads what stands behind the `#` of an address. It never throws and opens nothing. */
import { NewerLinkError, InvalidLinkError } from './payload/errors.ts';
import { parseReadableLink } from './readable/reader.ts';
import { LINK_VERSION, unwrapPayload } from './payload/envelope.ts';
import { cleanUpHash } from './cleanup.ts';
import type { ParsedLink } from './types.ts';
import { decodePayload } from './payload/decoder.ts';
import { linkMessages } from './messages.ts';

/** No address bar lets more pass, and what is read is gone through several times. */
const LONGEST = 8_000_000;

/** `hash`: with or without the `#`; a whole link will do as well. */
export async function readLink(hash: string): Promise<ParsedLink> {
  const read = await parseHash(hash);
  return 'kind' in read ? read : { kind: 'unreadable', problem: read.problem, text: hash };
}

async function parseHash(hash: string): Promise<ParsedLink | { problem: string }> {
  if (hash.length > LONGEST) return { problem: linkMessages.tooLong };
  const text = cleanUpHash(hash);
  if (text === '') return { kind: 'none' };
  const version = text.charAt(0);
  if (version === LINK_VERSION) return readRun(text.slice(1));
  return /[2-9]/.test(version) ? { problem: linkMessages.newer(linkMessages.newerForm) } : parseReadableLink(text);
}

async function readRun(sealed: string): Promise<ParsedLink | { problem: string }> {
  const unsealed = await unwrapPayload(sealed);
  if ('problem' in unsealed) return unsealed;
  try {
    return { kind: 'run', shared: decodePayload(unsealed.text) };
  } catch (fault) {
    if (fault instanceof NewerLinkError) return { problem: linkMessages.newer(fault.message) };
    if (fault instanceof InvalidLinkError) return { problem: linkMessages.notARun(fault.message) };
    throw fault;
  }
}
