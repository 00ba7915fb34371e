/** Serves the built page: plain files that are read once, and nothing else of this machine. */
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { type AddressInfo, type ListenOptions } from 'node:net';
import { networkInterfaces } from 'node:os';
import { extname, join } from 'node:path';

const TYPES: Readonly<Record<string, string>> = {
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
  /** Where the page can be opened. */
  readonly addresses: readonly string[];
  readonly server: Server;
}

/** `host` is true for every address of this machine. A port that is taken gives way to the next free one. */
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
      const type = TYPES[extname(name)] ?? 'application/octet-stream';
      // A newer version is seen at once; offline the page has a copy of its own.
      response.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache' }).end(content);
    }
  });
  await listen(server, host === true ? { port } : { port, host });
  const { port: taken } = server.address() as AddressInfo;
  const names = host === true ? ['localhost', ...ownAddresses()] : [host.includes(':') ? `[${host}]` : host];
  return { addresses: names.map((name) => `http://${name}:${taken}/`), server };
}

/** By the paths under which they are asked for. */
const filesIn = (folder: string): ReadonlyMap<string, Buffer> =>
  new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [`/${path.slice(join(folder, '/').length).replaceAll('\\', '/')}`, readFileSync(path)]),
  );

async function listen(server: Server, at: ListenOptions & { readonly port: number }): Promise<void> {
  try {
    await new Promise<void>((done, fail) => {
      server.once('error', fail).listen(at, () => {
        server.off('error', fail);
        done();
      });
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || at.port >= 65535) throw error;
    await listen(server, { ...at, port: at.port + 1 });
  }
}

const ownAddresses = (): string[] =>
  Object.values(networkInterfaces())
    .flatMap((addresses = []) => addresses)
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address);
