/** Registers the service worker, which makes the page work offline, and offers updates to the user. */
import { actions, useStore } from '../store/index.ts';
import { SKIP_WAITING_MESSAGE } from '../../workers/service-worker/messages.ts';

const labels = {
  updateAvailable: 'A new version is available.',
  updateLosesWork:
    'A new version is available. This browser’s storage is full or blocked, so share or download your work before you reload.',
  reload: 'Reload to update',
  checkFailed: 'Couldn’t check for updates. Everything else works offline.',
} as const;

/** Never rejects. Without a service worker, the page still works online. */
export async function registerServiceWorker(): Promise<void> {
  const { embedded } = useStore.getState();
  if (embedded || !('serviceWorker' in navigator)) return;
  const registration = await navigator.serviceWorker
    .register('./sw.js', { updateViaCache: 'none' })
    .catch(() => undefined);
  if (registration) await watchForUpdates(registration);
}

async function watchForUpdates(registration: ServiceWorkerRegistration): Promise<void> {
  const { controller } = navigator.serviceWorker;
  // No controller means that this is the first visit, so the version being installed is not an update.
  if (controller === null) return;
  if (registration.waiting) offerUpdate(registration.waiting);
  registration.addEventListener('updatefound', () => {
    const { installing } = registration;
    installing?.addEventListener('statechange', () => installing.state === 'installed' && offerUpdate(installing));
  });
  await registration.update().catch(() => actions.showNotice(labels.checkFailed));
}

function offerUpdate(newWorker: ServiceWorker): void {
  const text = useStore.getState().hasStorageProblem ? labels.updateLosesWork : labels.updateAvailable;
  actions.showNotice(text, { label: labels.reload, run: () => void activateUpdate(newWorker) });
}

/** Activates the new version, and reloads the page at the current time of the run. */
async function activateUpdate(newWorker: ServiceWorker): Promise<void> {
  actions.pause();
  const linkToCurrentTime = await actions.fetchLink('moment');
  const reload = () => {
    // Change the URL only now. A new URL makes Chromium fetch the favicon, which wakes the old worker and keeps the new
    // one waiting.
    if (linkToCurrentTime) window.history.replaceState(null, '', linkToCurrentTime.hash);
    window.location.reload();
  };
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true });
  newWorker.postMessage(SKIP_WAITING_MESSAGE);
}
