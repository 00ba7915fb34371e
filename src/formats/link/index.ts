/**
 * Reads and writes links. The page loads this module on demand, and uses `empty-hash.ts` to check whether there is a
 * link to read.
 */
export type * from './types.ts';
export { readLink } from './reader.ts';
export { writeRunLink } from './writer.ts';
export { writeClusterLink, writeLessonLink, writeScenarioLink } from './readable/writer.ts';
