/** After the first visit the page needs no server: starts the service worker, and offers a newer version of itself. */
import { actions, useStore } from '../store/index.ts';
import { SKIP_WAITING_MESSAGE } from '../../workers/service-worker/messages.ts';

const labels = {
  newer: 'A new version is available.',
  reload: 'Reload to update',
  checkFailed: 'Couldn’t check for updates. Everything else works offline.',
} as const;

/** Never rejects. Where there can be no service worker the page is what it was. */
export async function registerServiceWorker(): Promise<void> {
  const { embedded } = useStore.getState();
  if (embedded || !('serviceWorker' in navigator)) return;
  const registration = await navigator.serviceWorker
    .register('./sw.js', { updateViaCache: 'none' })
    .catch(() => undefined);
  if (registration) await watch(registration);
}

async function watch(registration: ServiceWorkerRegistration): Promise<void> {
  const { controller } = navigator.serviceWorker;
  // Without one this is the first visit: what is installed now is the version that is shown.
  if (controller === null) return;
  if (registration.waiting) offer(registration.waiting);
  registration.addEventListener('updatefound', () => {
    const { installing } = registration;
    installing?.addEventListener('statechange', () => installing.state === 'installed' && offer(installing));
  });
  await registration.update().catch(() => actions.showNotice(labels.checkFailed));
}

function offer(newer: ServiceWorker): void {
  actions.showNotice(labels.newer, { label: labels.reload, run: () => void activateUpdate(newer) });
}

/** The page comes back at the moment that it showed. */
async function activateUpdate(newer: ServiceWorker): Promise<void> {
  actions.pause();
  const link = await actions.fetchLink('moment');
  const reload = () => {
    // Not sooner: with a new address Chromium fetches the icon. That wakes the older worker, and the newer one waits on.
    if (link) window.history.replaceState(null, '', link.hash);
    window.location.reload();
  };
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true });
  newer.postMessage(SKIP_WAITING_MESSAGE);
}
