/** The entry point of the service worker. The build replaces `BUILD` with the list of files to cache. */
import { SKIP_WAITING_MESSAGE } from './messages.ts';
import { type PrecacheManifest, createPrecache } from './precache.ts';

declare const BUILD: PrecacheManifest;

const worker = self as unknown as ServiceWorkerGlobalScope;
const precache = createPrecache(BUILD, {
  scope: worker.registration.scope,
  caches: worker.caches,
  fetch: (request) => worker.fetch(request),
});

// A new version doesn't activate until the user asks for it, because an open page must still be able to load its own
// chunks.
worker.addEventListener('install', (event) => event.waitUntil(precache.install()));
worker.addEventListener('activate', (event) =>
  event.waitUntil(precache.deleteOldCaches().then(() => worker.clients.claim())),
);
worker.addEventListener('fetch', (event) => {
  const response = precache.respond(event.request);
  if (response !== null) event.respondWith(response);
});
worker.addEventListener('message', ({ data }) => {
  if (data === SKIP_WAITING_MESSAGE) void worker.skipWaiting();
});
