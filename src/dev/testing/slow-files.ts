/** Selects test files by their text, because Vitest applies a tag filter only after it has loaded a file. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../setup/install.ts';

/** The test files whose names have this ending, such as '.test.ts', and that mention the `slow` tag. */
export const filesWithSlowTests = (ending: string): string[] =>
  findTestFiles(ending, (text) => /@module-tag slow\b|tags: .*'slow'/.test(text));

/** The test files with this ending that are slow as a whole. */
export const filesWithOnlySlowTests = (ending: string): string[] =>
  findTestFiles(ending, (text) => /@module-tag slow\b/.test(text));

/** The test files with this ending whose cases depend on `RAFTARIUM_SEED`. */
export const filesWithSeededTests = (ending: string): string[] =>
  findTestFiles(ending, (text) => /\b(FIRST_SEED|seedsFor)\b/.test(text));

function findTestFiles(ending: string, hasWantedTests: (text: string) => boolean): string[] {
  return readdirSync(join(repositoryRoot, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith(ending) && hasWantedTests(readFileSync(join(repositoryRoot, path), 'utf8')));
}
