import { join } from 'node:path';
import { repositoryRoot } from '../setup/install.mjs';

/**
 * Imports a development script that is written in TypeScript, which Node 20 can't run.
 * @param {string} file relative to the repository
 * @returns {Promise<any>}
 */
export async function importSource(file) {
  const { runnerImport } = await import('vite');
  return (await runnerImport(join(repositoryRoot, file), { root: repositoryRoot, logLevel: 'warn' })).module;
}
