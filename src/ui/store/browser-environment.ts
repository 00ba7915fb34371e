/** The environment of a page. */
import { takeSimulationWorker } from './prestarted-worker.ts';
import type { StoreEnvironment } from './environment.ts';

export const browserEnvironment: StoreEnvironment = {
  startWorker: takeSimulationWorker,
  storage: () => window.localStorage,
  onAnimationFrame: (callback) => void requestAnimationFrame(callback),
  after(milliseconds, callback) {
    const timer = setTimeout(callback, milliseconds);
    return () => clearTimeout(timer);
  },
  wall: () => performance.now(),
  hidden: () => document.hidden,
  onVisibilityChange: (callback) => document.addEventListener('visibilitychange', callback),
  onLeave: (callback) => window.addEventListener('pagehide', callback),
  prefersReducedMotion: () => window.matchMedia('(prefers-reduced-motion: reduce)').matches,
  randomSeed: () => crypto.getRandomValues(new Uint32Array(1))[0]!,
  getHash: () => window.location.hash.slice(1),
  onHashChange: (callback) => window.addEventListener('hashchange', callback),
  setHash(hash, entry) {
    const { pathname, search } = window.location;
    const to = hash === '' ? pathname + search : `#${hash}`;
    try {
      if (entry === 'push') window.history.pushState(null, '', to);
      else window.history.replaceState(null, '', to);
    } catch {
      // A file, a frame, or too often: the address stays as it is, and the link in Share is right.
    }
  },
  getPageUrl: () => window.location.href.replace(/[?#].*$/s, ''),
  getFullUrl: () => window.location.href,
  getDefaultBaseUrl: () => (import.meta.env['VITE_ADDRESS'] as string | undefined) ?? '',
  embedded: () => /[?&]embed\b/.test(window.location.search),
  copy,
};

/** Puts a text on the clipboard; false where the browser refuses. */
async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copySelected(text);
  }
}

/** Without a secure address, as on a class's network, there is no clipboard but that of a selection. */
function copySelected(text: string): boolean {
  const field = document.createElement('textarea');
  field.value = text;
  document.body.append(field);
  field.select();
  try {
    return document.execCommand('copy');
  } catch {
    return false;
  } finally {
    field.remove();
  }
}
