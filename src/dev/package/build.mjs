// Builds the npm package: the page, the CLI, and the Raft library with its type declarations.
import { spawnSync } from 'node:child_process';
import { build } from 'vite';
import { bundleForNode } from '../build/node-bundle.mjs';
import { repositoryRoot } from '../setup/install.mjs';

/** @param {string} folder the output folder, which is emptied first */
export async function buildPackage(folder) {
  await buildPackageCode(folder);
  await buildPage(folder);
}

/** @param {string} folder the output folder, which is emptied first */
export async function buildCli(folder) {
  await bundleForNode('src/cli/bin.ts', folder, 'raftarium.js');
}

/** @param {string} folder the folder of the CLI that serves the page */
export async function buildPage(folder) {
  await build({ root: repositoryRoot, logLevel: 'warn', build: { outDir: `${folder}/page`, emptyOutDir: true } });
}

/**
 * Builds the CLI and the Raft library, but not the page.
 * @param {string} folder the output folder, which is emptied first
 */
export async function buildPackageCode(folder) {
  await buildCli(folder);
  const options = {
    rootDir: `${repositoryRoot}/src`,
    outDir: folder,
    composite: false,
    incremental: false,
    declaration: true,
    emitDeclarationOnly: false,
    rewriteRelativeImportExtensions: true,
  };
  const { status, stdout } = spawnSync(
    process.execPath,
    [
      `${repositoryRoot}/node_modules/typescript-native/bin/tsc`,
      ...['--project', `${repositoryRoot}/src/raft`],
      ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]),
    ],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`Could not compile src/raft:\n${stdout}`);
}
