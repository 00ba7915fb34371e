// Builds the app for scripts such as the benchmarks, at most once per process.
import { build } from 'vite';
import { repositoryRoot } from '../setup/install.mjs';

/** @type {Promise<unknown> | undefined} */
let buildPromise;

export function buildApp() {
  buildPromise ??= build({ root: repositoryRoot, logLevel: 'error' });
  return buildPromise;
}
