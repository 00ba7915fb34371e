/** A Vite plugin that builds `src/workers/service-worker` into `sw.js`, with the hash of every file in the build. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'vite';
import { type PrecacheManifest, RELAY_FILE } from '../../workers/service-worker/precache.ts';

export function serviceWorker(): Plugin {
  let root = '';
  let publicFolder = '';
  return {
    name: 'offline',
    apply: 'build',
    enforce: 'post',
    configResolved(config) {
      root = config.root;
      publicFolder = config.publicDir;
    },
    generateBundle: {
      // Run last, so that the bundle already contains the page, the workers and all other files.
      order: 'post',
      async handler(_, bundle) {
        const builtFiles = Object.values(bundle)
          .filter(({ fileName }) => !fileName.endsWith('.map'))
          .map((file) => [file.fileName, file.type === 'chunk' ? file.code : file.source] as const);
        const files = [...builtFiles, ...publicFiles(publicFolder)]
          .filter(([path]) => path !== RELAY_FILE)
          .map(([path, content]) => [path === 'index.html' ? '' : path, integrityOf(content)] as const)
          .sort(([a], [b]) => (a < b ? -1 : 1));
        const version = createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 16);
        this.emitFile({ type: 'asset', fileName: 'sw.js', source: await bundleWorker(root, { version, files }) });
      },
    },
  };
}

const publicFiles = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [path.slice(folder.length + 1).replaceAll('\\', '/'), readFileSync(path)] as const);

const integrityOf = (content: string | Uint8Array) => `sha256-${createHash('sha256').update(content).digest('base64')}`;

/** Builds one classic script without imports, because not every browser supports module service workers. */
async function bundleWorker(root: string, manifest: PrecacheManifest): Promise<string> {
  const result = await build({
    root,
    configFile: false,
    logLevel: 'warn',
    define: { BUILD: JSON.stringify(manifest) },
    build: {
      write: false,
      target: 'es2022',
      modulePreload: false,
      copyPublicDir: false,
      rolldownOptions: {
        input: join(root, 'src/workers/service-worker/entry.ts'),
        output: { format: 'iife', codeSplitting: false },
      },
    },
  });
  if (!('output' in result)) throw new Error('Expected the service worker build to produce a single bundle.');
  return result.output[0].code;
}
