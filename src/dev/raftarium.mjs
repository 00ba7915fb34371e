// `npm run raftarium -- <command>` runs the CLI from a checkout. It rebuilds the bundle first if a source file has
// changed.
import { mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { missingPackages, requireSupportedNode, repositoryRoot } from './setup/install.mjs';

requireSupportedNode();
const cache = `${repositoryRoot}/node_modules/.cache/raftarium`;
const bundle = `${cache}/main.js`;
const layers = [
  'raft',
  'linearizability',
  'sim',
  'history',
  'narration',
  'formats',
  'log-analysis',
  'model-checker',
  'content',
  'cli',
].map((layer) => `${repositoryRoot}/src/${layer}`);

if (newestSourceTime() > modifiedTime(bundle)) await rebuild();
await import(pathToFileURL(bundle).href);

function newestSourceTime() {
  const sources = layers.flatMap((layer) =>
    readdirSync(layer, { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(ts|mjs|json|py|go)$/.test(path) && !path.includes('.test.'))
      .map((path) => `${layer}/${path}`),
  );
  const thisFile = fileURLToPath(import.meta.url);
  return Math.max(...[thisFile, `${repositoryRoot}/package-lock.json`, ...sources].map(modifiedTime));
}

/** @param {string} path */
function modifiedTime(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

/** Builds into a temporary folder and then renames the file, because another process may be reading the old bundle. */
async function rebuild() {
  if (missingPackages().length > 0) {
    console.error('Some dependencies are not installed. Run `npm ci`, then try again.');
    process.exit(2);
  }
  const { bundleForNode } = await import('./build/node-bundle.mjs');
  const tempFolder = `${cache}.${process.pid}`;
  try {
    await bundleForNode('src/cli/main.ts', tempFolder, 'main.js');
    mkdirSync(cache, { recursive: true });
    renameSync(`${tempFolder}/main.js`, bundle);
  } catch (error) {
    console.error(`Could not build the CLI: ${error instanceof Error ? error.message : error}`);
    process.exit(2);
  } finally {
    rmSync(tempFolder, { recursive: true, force: true });
  }
}
