import { encodePayload } from './payload/encoder.ts';
import { wrapPayload } from './payload/envelope.ts';
import type { SharedRun } from './types.ts';

/** Returns the hash of a run link: `#1<payload>`. */
export const writeRunLink = (shared: SharedRun): Promise<string> => wrapPayload(encodePayload(shared));
