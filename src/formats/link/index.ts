/**
 * Reads and writes links. The page loads this module only when it has a link to read or write; `empty-hash.ts` tells it
 * whether there is one.
 */
export type * from './types.ts';
export { readLink } from './reader.ts';
export { writeRunLink } from './writer.ts';
export {
  writeClusterLink,
  writeExperimentLink,
  writeLessonLink,
  writeCatalogLink,
  writeScenarioLink,
} from './readable/writer.ts';
