/**
 * The door of the room: links are read and written here. It is loaded when there is a link to read or to write; `bare.ts`
 * is what a page can ask before.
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
