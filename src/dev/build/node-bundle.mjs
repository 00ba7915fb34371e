// The command line as a program: Node 20 does not strip types, so the sources are bundled with all that they need.
import { join } from 'node:path';
import { build } from 'vite';
import { root } from '../setup/install.mjs';

/**
 * @param {string} entry a source file, relative to the repository
 * @param {string} folder is emptied
 * @param {string} name of the program in it
 */
export async function bundleForNode(entry, folder, name) {
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    build: {
      ssr: join(root, entry),
      outDir: folder,
      emptyOutDir: true,
      copyPublicDir: false,
      // A busy machine is no fault of the code: no word about how long it took.
      rolldownOptions: { output: { entryFileNames: name }, checks: { bundlerTimings: false } },
    },
    ssr: { noExternal: true },
  });
}
