/** Decides when to download the whole site for offline use, and offers updates of that copy to the user. */
import { SKIP_WAITING_MESSAGE } from '../../workers/service-worker/protocol.ts';
import { whenNetworkIsQuiet } from '../components/loading/quiet-network.ts';
import { whenState } from '../components/loading/state-condition.ts';
import {
  canKeepOfflineCopy,
  completeCopy,
  isCopyPartial,
  registerServiceWorker,
} from '../components/offline/offline-copy.ts';
import { actions, useStore } from '../store/index.ts';

const labels = {
  updateAvailable: 'A new version is available.',
  updateLosesWork:
    'A new version is available. This browser’s storage is full or blocked, so share or download your work before you reload.',
  reload: 'Reload to update',
  checkFailed: 'Couldn’t check for updates. Everything else works offline.',
} as const;

/** `whenInstalled` resolves when the user installs the site as an app. */
export async function maintainOfflineCopy(whenInstalled: Promise<unknown>): Promise<void> {
  if (!canKeepOfflineCopy()) return;
  const isLaterVisit = navigator.serviceWorker.controller?.scriptURL === new URL('sw.js', window.location.href).href;
  const registration = await registerServiceWorker();
  if (!registration) return;
  if (!(await isCopyPartial(registration))) {
    // A page that the worker didn't serve is already the newest version.
    if (isLaterVisit) await watchForUpdates(registration);
    return;
  }
  // The next visit starts by reading the stored run, so even a partial copy needs that code.
  void import('../store/run/stored-run-reader.ts').catch(() => undefined);
  const isInstalledApp = window.matchMedia('(display-mode: standalone)').matches;
  if (!isLaterVisit && !isInstalledApp) await Promise.race([whenInstalled, whenState(({ presenting }) => presenting)]);
  // The user may have requested the download in the meantime.
  if (await isCopyPartial(registration)) await completeCopy(registration);
}

async function watchForUpdates(registration: ServiceWorkerRegistration): Promise<void> {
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

/**
 * Activates the new version, and reloads the page at the current time of the run. In Chromium, a request during the
 * activation wakes the old worker, and the new one then keeps waiting.
 */
async function activateUpdate(newWorker: ServiceWorker): Promise<void> {
  actions.pause();
  const linkToCurrentTime = await actions.fetchLink('moment');
  // If the click was the user's first input, it has started background downloads.
  await whenNetworkIsQuiet();
  const reload = () => {
    // Change the URL only now, because a new URL makes Chromium fetch the favicon.
    if (linkToCurrentTime) window.history.replaceState(null, '', linkToCurrentTime.hash);
    window.location.reload();
  };
  navigator.serviceWorker.addEventListener('controllerchange', reload, { once: true });
  newWorker.postMessage(SKIP_WAITING_MESSAGE);
}
