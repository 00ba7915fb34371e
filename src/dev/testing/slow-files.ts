import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../setup/install.mjs';

/**
 * The test files with this ending that mention the `slow` tag. Vitest applies a tag filter only after it has loaded a file,
 * and loading all the others would add half a minute to the extended tests.
 */
export function filesWithSlowTests(ending: string): string[] {
  return readdirSync(join(repositoryRoot, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path.replaceAll('\\', '/')}`)
    .filter(
      (path) =>
        path.endsWith(ending) &&
        /@module-tag slow\b|tags: .*'slow'/.test(readFileSync(join(repositoryRoot, path), 'utf8')),
    );
}
