/**
 * Bundles the layers below the UI before a full test run, so that Node imports them directly. Vitest would transform each
 * of their modules once per project, and send it to each worker.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { build, normalizePath } from 'vite';
import { repositoryRoot } from '../setup/install.mjs';
import { fastSpreads } from './fast-spreads.mjs';

const SOURCE_FOLDER = normalizePath(join(repositoryRoot, 'src/'));
/** Vitest leaves the files in `node_modules` to Node. */
const BUNDLE_FOLDER = normalizePath(join(repositoryRoot, 'node_modules/.cache/bundled-layers/'));

/** Node would load this package's UMD build, whose named exports it can't find. */
export const TEST_ALIASES = { 'opentype.js': 'opentype.js/dist/opentype.mjs' };

const NOT_BUNDLED = /^(your-raft\/)?(ui(?!\/geometry\/)|cli|dev)\/|\/testing\/|(\.test|\.d|workers\/[^/]+\/entry)\.ts$/;
/** @param {string} name a path relative to `src` */
const isBundled = (name) => name.endsWith('.ts') && !NOT_BUNDLED.test(name);

/**
 * Returns a module's file in the bundle, or the same path if the module isn't bundled.
 * @param {string} path
 */
export function bundledPathOf(path) {
  const name = path.slice(SOURCE_FOLDER.length);
  return path.startsWith(SOURCE_FOLDER) && isBundled(name) ? `${BUNDLE_FOLDER}${name}.mjs` : path;
}

/** @param {string} path */
const layerFolderOf = (path) =>
  path.startsWith(SOURCE_FOLDER) ? /^(your-raft\/)?[^/]+/.exec(path.slice(SOURCE_FOLDER.length))?.[0] : undefined;

/**
 * Tests wait for the dynamic imports that Vitest loads, but couldn't wait for those that Node loads.
 * @type {import('vite').Plugin}
 */
const staticImports = {
  name: 'static-imports',
  enforce: 'post',
  transform: {
    filter: { id: /\.ts$/, code: 'import(' },
    handler(code) {
      /** @type {string[]} */
      const imports = [];
      const body = code.replaceAll(/\bimport\(("[^"]+")\)/g, (_, path) => {
        const name = `lazyModule${imports.length}`;
        imports.push(`import * as ${name} from ${path};`);
        return `Promise.resolve(${name})`;
      });
      // No line moves, so the source map stays valid.
      return { code: [body, ...imports].join('\n'), map: null };
    },
  },
};

/** @type {import('vite').Plugin} */
const rejectDuplicateModules = {
  name: 'reject-duplicate-modules',
  buildEnd() {
    for (const path of this.getModuleIds())
      if (path.startsWith(SOURCE_FOLDER) && /\.tsx?$/.test(path) && bundledPathOf(path) === path)
        this.error(
          `${this.getModuleInfo(path)?.importers[0]} imports ${path}, so tests would load that module twice. Change NOT_BUNDLED.`,
        );
  },
};

export async function bundleLayers() {
  const names = readdirSync(SOURCE_FOLDER, { recursive: true, encoding: 'utf8' }).map(normalizePath).filter(isBundled);
  await build({
    root: repositoryRoot,
    configFile: false,
    logLevel: 'warn',
    plugins: [staticImports, fastSpreads, rejectDuplicateModules],
    resolve: { alias: TEST_ALIASES },
    build: {
      ssr: true,
      outDir: BUNDLE_FOLDER,
      copyPublicDir: false,
      sourcemap: true,
      rolldownOptions: {
        input: Object.fromEntries(names.map((name) => [name, SOURCE_FOLDER + name])),
        treeshake: false,
        preserveEntrySignatures: 'allow-extension',
        checks: { bundlerTimings: false },
        output: {
          entryFileNames: '[name].mjs',
          chunkFileNames: '[name]-[hash].mjs',
          topLevelVar: false,
          // With one large chunk, Vitest would parse its whole source map for each frame of each failure.
          codeSplitting: { includeDependenciesRecursively: false, groups: [{ name: layerFolderOf }] },
        },
      },
    },
  });
}
