/**
 * Makes Vitest load the project's own modules faster. Their imports are relative paths with an extension, so they need
 * none of Vite's searching. A worker waits for one module at a time, so reading a file synchronously is faster too.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { Plugin } from 'vite';

export const fastImports: Plugin = {
  name: 'fast-imports',
  apply: (_, { command }) => command === 'serve' && process.env['VITEST'] !== undefined,
  enforce: 'pre',
  resolveId: {
    filter: { id: /^\.\.?\/.*\.tsx?$/ },
    handler: (path, importer) => (importer === undefined ? null : posix.join(posix.dirname(importer), path)),
  },
  load: {
    filter: { id: /\/src\/[^?]*\.tsx?$/ },
    handler: (path) => readFileSync(path, 'utf8'),
  },
};
