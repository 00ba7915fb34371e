import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { serveFiles } from '../../src/cli/server/static-files.ts';
import { modifiedTime, newestSourceTime, SITE_SOURCES } from '../../src/dev/build/source-times.mjs';

const root = join(import.meta.dirname, '../..');

/**
 * Builds the site if a source has changed, and serves it until the returned function is called. The package's own server compresses each file
 * once, while `vite preview` does so for every request.
 */
export default async function serveBuild(): Promise<() => void> {
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  if (newestSourceTime(SITE_SOURCES) > modifiedTime(join(root, 'dist/sw.js')))
    execFileSync(process.execPath, [vite, 'build', '--logLevel', 'warn'], { cwd: root, stdio: 'inherit' });
  const server = createServer(serveFiles(join(root, 'dist')));
  await once(server.listen(Number(process.env['RAFTARIUM_PORT']), '127.0.0.1'), 'listening');
  return () => server.close().closeAllConnections();
}
