// What an installed package consists of: the page, the command line, and the core with its types.
import { spawnSync } from 'node:child_process';
import { build } from 'vite';
import { bundleForNode } from '../build/node-bundle.mjs';
import { root } from '../setup/install.mjs';

/** @param {string} folder is emptied */
export async function buildPackage(folder) {
  await buildPackageCode(folder);
  await build({ root, logLevel: 'warn', build: { outDir: `${folder}/page`, emptyOutDir: true } });
}

/**
 * All but the page.
 * @param {string} folder is emptied
 */
export async function buildPackageCode(folder) {
  await bundleForNode('src/cli/bin.ts', folder, 'raftarium.js');
  const options = {
    rootDir: `${root}/src`,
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
      `${root}/node_modules/typescript-native/bin/tsc`,
      ...['--project', `${root}/src/raft`],
      ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]),
    ],
    { encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(`The core cannot be compiled:\n${stdout}`);
}
