/**
 * Serves the web app together with the relay, which passes the messages of live polls between an instructor and
 * students.
 */
import type { RequestListener } from 'node:http';
import { attachRelay, type RelayOptions } from './relay/relay.ts';
import { startWebServer, type WebServer, type WebServerOptions } from './web-server.ts';

const MAX_CONNECTIONS = 15_000;

export async function startClassroomServer(
  respondWithFile: RequestListener,
  options: WebServerOptions & Omit<RelayOptions, 'networkUrls'>,
): Promise<WebServer> {
  const web = await startWebServer(withClassroomRoutes(respondWithFile), options);
  web.server.maxConnections = MAX_CONNECTIONS;
  // Running out of file descriptors, for example, must not end the polls that are running.
  web.server.on('error', ({ code }: NodeJS.ErrnoException) => options.log(`Cannot accept a connection: ${code}.`));
  const stopRelay = attachRelay(web.server, { ...options, networkUrls: web.networkUrls });
  return {
    ...web,
    close() {
      stopRelay();
      return web.close();
    },
  };
}

const withClassroomRoutes =
  (respondWithFile: RequestListener): RequestListener =>
  (request, response) => {
    const [path = ''] = (request.url ?? '').split('?', 1);
    const reply = (type: string, body: string): void =>
      void response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' }).end(body);
    const join = /^\/join(\/(\d{6})?)?$/i.exec(path);
    if (path === '/healthz') reply('text/plain', 'ok\n');
    else if (path === '/relay.json') reply('application/json', '{ "relay": true }\n');
    else if (join) {
      // The location is relative, because a proxy may serve the app under any path.
      const [, suffix, code] = join;
      response.writeHead(302, { location: `${suffix ? '..' : '.'}/join.html#join${code ? `/${code}` : ''}` }).end();
    } else respondWithFile(request, response);
  };
