/**
 * Reads and writes the URLs that share a run, a lesson or a scenario. The page loads this module on demand, so the
 * check for whether a URL has anything to read is separate, in `empty-hash.ts`.
 */
export type * from './types.ts';
export { readLink } from './reader.ts';
export { writeRunLink } from './writer.ts';
