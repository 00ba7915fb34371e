/** Writes the link of a run. */
import { encodePayload } from './payload/encoder.ts';
import { wrapPayload } from './payload/envelope.ts';
import type { SharedRun } from './types.ts';

/** `#1<payload>`: the whole hash. */
export const writeRunLink = (shared: SharedRun): Promise<string> => wrapPayload(encodePayload(shared));
