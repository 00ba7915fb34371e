/** The entry point of the service worker. The build replaces `BUILD` with the list of files to cache. */
import { type PrecacheManifest, createPrecache } from './precache.ts';
import { COMPLETE_COPY_MESSAGE, SKIP_WAITING_MESSAGE } from './protocol.ts';

declare const BUILD: PrecacheManifest;

const worker = self as unknown as ServiceWorkerGlobalScope;
const precache = createPrecache(BUILD, {
  scope: worker.registration.scope,
  caches: worker.caches,
  fetch: (request) => worker.fetch(request),
});

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(activate()));
worker.addEventListener('fetch', (event) => {
  const response = precache.respond(event.request);
  if (response !== null) event.respondWith(response);
});
worker.addEventListener('message', (event) => {
  if (event.data === SKIP_WAITING_MESSAGE) void worker.skipWaiting();
  if (event.data === COMPLETE_COPY_MESSAGE) event.waitUntil(completeCopy(event.ports[0]!));
});

async function install(): Promise<void> {
  await precache.install();
  // With a complete copy, a new version waits until the user accepts it, because open pages run the cached version.
  // With a partial copy, pages come from the server, so there is nothing to wait for.
  if (await precache.isPartial()) void worker.skipWaiting();
}

async function activate(): Promise<void> {
  await precache.deleteOldCaches();
  await worker.clients.claim();
  // The page's requests wait for the activation, so it must not wait for this.
  if (await precache.isPartial()) void precache.keepUsedFiles();
}

async function completeCopy(replyPort: MessagePort): Promise<void> {
  await precache.complete().catch(() => undefined);
  replyPort.postMessage(!(await precache.isPartial()));
}
