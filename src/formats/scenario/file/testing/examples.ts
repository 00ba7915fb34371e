/** Files of every kind for tests that go wrong with them: those of the library, and every block of the README. */
import { readdirSync, readFileSync } from 'node:fs';

const libraryFolder = new URL('../../../../content/scenarios/', import.meta.url);
const library = readdirSync(libraryFolder, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.json'))
  .map((name) => readFileSync(new URL(name, libraryFolder), 'utf8'));

/** Of the README: whole files, each under what it shows. */
export const readmeExamples: readonly string[] = [
  ...readFileSync(new URL('../../README.md', import.meta.url), 'utf8').matchAll(/```json\n(\{\n.*?\n\})\n```/gs),
].map(([, text]) => text!);

export const examples: readonly string[] = [...library, ...readmeExamples];
