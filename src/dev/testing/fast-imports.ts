/**
 * Makes Vitest load the project's own modules faster. Their imports are relative paths with an extension, so they need
 * none of Vite's searching. A worker waits for one module at a time, so reading a file synchronously is faster too.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { Plugin } from 'vite';
import { bundledPathOf } from './bundled-layers.mjs';

export const fastImports = ({ usesBundle }: { usesBundle: boolean }): Plugin => ({
  name: 'fast-imports',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^\.\.?\/.*\.tsx?$/ },
    handler(relativePath, importer) {
      if (importer === undefined) return null;
      const path = posix.join(posix.dirname(importer), relativePath);
      return usesBundle ? bundledPathOf(path) : path;
    },
  },
  load: {
    filter: { id: /\/src\/[^?]*\.tsx?$/ },
    handler: (path) => readFileSync(path, 'utf8'),
  },
});
