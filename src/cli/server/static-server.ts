/** Serves the built web app. The files are read once at startup, so a request can never reach any other file. */
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { type AddressInfo, type ListenOptions } from 'node:net';
import { networkInterfaces } from 'node:os';
import { extname, join } from 'node:path';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

export interface StaticServer {
  /** The URLs at which the app can be opened. */
  readonly addresses: readonly string[];
  readonly server: Server;
}

/** `host` is true to listen on all interfaces. If `port` is taken, the server uses the next free port. */
export async function serveFolder(
  folder: string,
  { host = 'localhost', port }: { readonly host?: string | true | undefined; readonly port: number },
): Promise<StaticServer> {
  const files = filesIn(folder);
  const server = createServer(({ method = '', url = '' }, response) => {
    const [path = ''] = url.split('?', 1);
    const name = path === '/' ? '/index.html' : path;
    const content = files.get(name);
    if (method !== 'GET' && method !== 'HEAD') response.writeHead(405, { allow: 'GET, HEAD' }).end();
    else if (content === undefined) response.writeHead(404).end();
    else {
      const type = CONTENT_TYPES[extname(name)] ?? 'application/octet-stream';
      // `no-cache` makes a new version visible immediately. The service worker keeps its own copy for offline use.
      response.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache' }).end(content);
    }
  });
  await listen(server, host === true ? { port } : { port, host });
  const { port: actualPort } = server.address() as AddressInfo;
  const hostNames = host === true ? ['localhost', ...ownAddresses()] : [host.includes(':') ? `[${host}]` : host];
  return { addresses: hostNames.map((name) => `http://${name}:${actualPort}/`), server };
}

/** Returns the contents of every file in the folder, keyed by URL path. */
const filesIn = (folder: string): ReadonlyMap<string, Buffer> =>
  new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [`/${path.slice(join(folder, '/').length).replaceAll('\\', '/')}`, readFileSync(path)]),
  );

async function listen(server: Server, options: ListenOptions & { readonly port: number }): Promise<void> {
  try {
    await new Promise<void>((done, fail) => {
      server.once('error', fail).listen(options, () => {
        server.off('error', fail);
        done();
      });
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || options.port >= 65535) throw error;
    await listen(server, { ...options, port: options.port + 1 });
  }
}

const ownAddresses = (): string[] =>
  Object.values(networkInterfaces())
    .flatMap((addresses = []) => addresses)
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address);
