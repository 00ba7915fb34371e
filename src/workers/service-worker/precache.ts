/** Caches the files of one build in the browser, so that the page works offline. */
import { PACKAGE_POINTER_FILE } from '../../formats/site-package.ts';

/** The description of a build, which the build script generates. */
export interface PrecacheManifest {
  /** Changes whenever any file changes. */
  readonly version: string;
  /**
   * Each file's path relative to the service worker ('' for the page itself) and the integrity hash of its content.
   */
  readonly files: readonly (readonly [path: string, integrity: string])[];
}

/** The browser APIs that the cache uses, so that tests can substitute their own. */
export interface PrecacheEnvironment {
  /** The URL of the build's folder, with a trailing slash. */
  readonly scope: string;
  readonly caches: CacheStorage;
  fetch(request: Request): Promise<Response>;
}

export interface Precache {
  /** Rejects if a required file is missing or is from another build. The previous version then stays active. */
  install(): Promise<void>;
  deleteOldCaches(): Promise<void>;
  /** Returns null if the request is not for one of this page's files. */
  respond(request: Request): Promise<Response> | null;
}

/** The file that says whether the web server has a relay, which forwards the messages of live classroom polls. */
export const RELAY_FILE = 'relay.json';
/** Files in this folder have a content hash in their name, so they can be served from any version's cache. */
const ASSETS_FOLDER = 'assets/';
/** Browsers open six connections to a host. The cache leaves three of them free for the code that the page is waiting for. */
const PARALLEL_DOWNLOADS = 3;
/**
 * Whether a file is required. Some servers won't serve fonts or the web manifest, and the page works without those.
 */
const isRequired = (path: string): boolean => path === '' || /\.(js|css)$/.test(path);

export function createPrecache(
  { version, files }: PrecacheManifest,
  { scope, caches, fetch }: PrecacheEnvironment,
): Precache {
  // Copies of the page on the same host share its caches, so the cache name includes the scope.
  const prefix = `raftarium ${scope} `;
  const currentCacheName = prefix + version;
  const urls = new Set(files.map(([path]) => scope + path));

  async function fetchInto(cache: Cache, path: string, integrity: string): Promise<void> {
    const url = scope + path;
    // During a deployment a server may have files from two builds. The integrity check rejects those from the wrong
    // one.
    const response = await fetch(new Request(url, { cache: 'no-cache', integrity, priority: 'low' }));
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    await cache.put(url, response.redirected ? await withoutRedirectFlag(response) : response);
  }

  async function findResponse(url: string, request: Request): Promise<Response> {
    const cachedResponse = await (await caches.open(currentCacheName)).match(url);
    return cachedResponse ?? (await findInOlderVersions(url)) ?? fetch(request);
  }
  async function findInOlderVersions(url: string): Promise<Response | undefined> {
    if (!url.startsWith(scope + ASSETS_FOLDER)) return undefined;
    for (const cacheName of await olderCacheNames()) {
      const cachedResponse = await (await caches.open(cacheName)).match(url);
      if (cachedResponse) return cachedResponse;
    }
    return undefined;
  }
  /** Lists the caches of this copy's other versions, oldest first. */
  const olderCacheNames = async () =>
    (await caches.keys()).filter((cacheName) => cacheName.startsWith(prefix) && cacheName !== currentCacheName);

  return {
    async install() {
      const cache = await caches.open(currentCacheName);
      const queue = [...files];
      async function fetchQueuedFiles(): Promise<void> {
        for (let file = queue.shift(); file !== undefined; file = queue.shift()) {
          const [path, integrity] = file;
          await fetchInto(cache, path, integrity).catch((error: unknown) => {
            if (isRequired(path)) throw error;
          });
        }
      }
      try {
        await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, fetchQueuedFiles));
      } catch (error) {
        queue.length = 0;
        await caches.delete(currentCacheName);
        throw error;
      }
    },
    /**
     * Deletes old caches, except that of the previous version: another tab may still be running it and load its chunks.
     */
    async deleteOldCaches() {
      for (const cacheName of (await olderCacheNames()).slice(0, -1)) await caches.delete(cacheName);
    },
    respond(request) {
      if (request.method !== 'GET') return null;
      const url = request.url.replace(/[?#].*$/s, '').replace(`${scope}index.html`, scope);
      // A server can gain or lose its relay without a new build, so this file is never cached.
      if (url === scope + RELAY_FILE) return fetch(request).catch(() => Response.json({ relay: false }));
      // This file names the npm package that the site offers. An update replaces the package, so it is never cached.
      if (url === scope + PACKAGE_POINTER_FILE) return fetch(request).catch(() => Response.json({}));
      if (!urls.has(url) && !url.startsWith(scope + ASSETS_FOLDER)) return null;
      return findResponse(url, request);
    },
  };
}

/**
 * Copies a response to clear its `redirected` flag, because browsers reject a redirected response for a navigation.
 */
async function withoutRedirectFlag(response: Response): Promise<Response> {
  return new Response(await response.blob(), { headers: response.headers });
}
