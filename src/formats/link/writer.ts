import { encodePayload } from './payload/encoder.ts';
import { wrapPayload } from './payload/envelope.ts';
import type { SharedRun } from './types.ts';

/** Returns the URL fragment of a link that encodes a whole run: `#1<payload>`, where 1 is the link version. */
export const writeRunLink = (shared: SharedRun): Promise<string> => wrapPayload(encodePayload(shared));
