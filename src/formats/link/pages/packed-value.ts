/** Packs a JSON value into one link parameter, with the same compression and checksum as a link to a run. */
import { linkMessages } from '../messages.ts';
import { LINK_VERSION, unwrapPayload, wrapPayload, hasNewerVersion } from '../payload/envelope.ts';

export const packValue = async (value: unknown): Promise<string> =>
  (await wrapPayload(JSON.stringify(value))).slice('#'.length);

export async function unpackValue(text: string): Promise<{ readonly value: unknown } | { readonly problem: string }> {
  if (hasNewerVersion(text)) return { problem: linkMessages.needsNewerVersion(linkMessages.unknownFormat) };
  const payload = text.startsWith(LINK_VERSION) ? await unwrapPayload(text.slice(LINK_VERSION.length)) : null;
  if (payload !== null && 'text' in payload) {
    try {
      return { value: JSON.parse(payload.text) };
    } catch {
      // The checksum matched, but the contents are not JSON.
    }
  }
  return { problem: linkMessages.damagedContents };
}
