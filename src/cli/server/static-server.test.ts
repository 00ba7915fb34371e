import { mkdirSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTempFolder } from '../testing/session.ts';
import { serveFolder, type StaticServer } from './static-server.ts';

const files = createTempFolder();
const servers: StaticServer[] = [];
const startServer = async (port: number) => {
  const staticServer = await serveFolder(files.path('page'), { host: '127.0.0.1', port });
  servers.push(staticServer);
  return staticServer.addresses[0]!;
};
let address = '';
beforeAll(async () => {
  mkdirSync(files.path('page/assets'), { recursive: true });
  files.writeFile('page/index.html', 'the page');
  files.writeFile('page/assets/a.js', 'a script');
  files.writeFile('secret.txt', 'outside the served folder');
  address = await startServer(0);
});
afterAll(() => {
  for (const { server } of servers) server.close();
  files.remove();
});

test.each([
  ['', 'the page', 'text/html; charset=utf-8'],
  ['?embed', 'the page', 'text/html; charset=utf-8'],
  ['assets/a.js', 'a script', 'text/javascript; charset=utf-8'],
])('serves /%s with the right content type', async (path, text, type) => {
  const response = await fetch(address + path);
  expect([response.status, await response.text(), response.headers.get('content-type')]).toEqual([200, text, type]);
});

test('serves no directories or files outside the folder, and rejects POST', async () => {
  for (const path of ['none.js', 'assets', '..%2fsecret.txt', '%2e%2e/secret.txt'])
    expect((await fetch(address + path)).status).toBe(404);
  expect((await fetch(address, { method: 'POST' })).status).toBe(405);
});

test('uses the next free port if the requested port is taken', async () => {
  const takenPort = Number(new URL(address).port);
  expect(Number(new URL(await startServer(takenPort)).port)).toBeGreaterThan(takenPort);
});
