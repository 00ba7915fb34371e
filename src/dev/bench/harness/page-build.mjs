// Builds the benchmark page and its workers for the same target as the app.
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { repositoryRoot } from '../../setup/install.mjs';

/** @returns {Promise<string>} the output folder */
export async function buildBench() {
  const outDir = `${repositoryRoot}/node_modules/.cache/bench/browser`;
  await build({
    configFile: false,
    root: fileURLToPath(new URL('..', import.meta.url)),
    logLevel: 'error',
    base: './',
    worker: { format: 'es' },
    build: { outDir, emptyOutDir: true, target: 'es2022' },
  });
  return outDir;
}
