/** Writes the link of a run. */
import { encodePayload } from './pack.ts';
import { wrapPayload } from './seal.ts';
import type { SharedRun } from './types.ts';

/** `#1<payload>`: the whole hash. */
export const writeRunLink = (shared: SharedRun): Promise<string> => wrapPayload(encodePayload(shared));
