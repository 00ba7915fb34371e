// Runs a benchmark in a separate Node process. It is bundled first, because Node 20 can't run TypeScript.
import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { repositoryRoot } from '../../setup/install.mjs';
import { LONG_WAIT_MS, timeoutError, withTimeout } from './deadline.mjs';

/**
 * Runs `<path>.node.ts` and returns the line of JSON that it prints.
 * @param {string} path relative to the `bench` folder
 * @param {readonly string[]} [args]
 * @returns {Promise<any>}
 */
export async function runInNode(path, args = []) {
  const name = basename(path);
  const outDir = `${repositoryRoot}/node_modules/.cache/bench/${name}`;
  const pendingBuild = build({
    configFile: false,
    logLevel: 'warn',
    build: { ssr: fileURLToPath(new URL(`../${path}.node.ts`, import.meta.url)), outDir, emptyOutDir: true },
    ssr: { noExternal: true },
  });
  await withTimeout(LONG_WAIT_MS, `the ${name} benchmark to build`, pendingBuild);
  const file = `${outDir}/${name}.node.js`;
  const { stdout, stderr, status, error } = spawnSync(process.execPath, ['--expose-gc', file, ...args], {
    encoding: 'utf8',
    timeout: LONG_WAIT_MS,
  });
  if (error && 'code' in error && error.code === 'ETIMEDOUT') throw timeoutError(LONG_WAIT_MS, `the ${name} benchmark`);
  if (status !== 0) throw new Error(`The ${name} benchmark failed.\n${stderr}`);
  return JSON.parse(stdout);
}
