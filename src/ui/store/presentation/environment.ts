/** What presenting takes from the browser, beside what every page does (`../environment.ts`); tests bring their own. */
import { isPresentationName, openPresentationChannel, type PresentationChannel } from './channel.ts';

export interface PresentationEnvironment {
  /** Null where the browser has no such line. */
  openChannel(name: string): PresentationChannel | null;
  /** The same through a reload, so that a window that is open already finds the presentation again. */
  presentationName(): string;
  /** The clock of the talk as it was kept with that name; '' for none. */
  loadTalkTimer(): string;
  saveTalkTimer(talk: string): void;
  /** Where a presentation stood when its page was loaded anew; '' for none. It is told once. */
  takePosition(): string;
  savePosition(place: string): void;
  /** Sixteen letters and digits, different each time. */
  token(): string;
  /** Milliseconds of this device's time. */
  time(): number;
  /** False where the browser refuses. */
  openWindow(address: string, name: string): boolean;
  /** The page is left, by closing it or for another one; it has come back. */
  onHide(callback: () => void): void;
  onShow(callback: () => void): void;
}

const KEPT = 'raftarium.wall';
const TALK = 'raftarium.talk';
const PLACE = 'raftarium.place';
let named = '';

export const browserPresentationEnvironment: PresentationEnvironment = {
  openChannel: openPresentationChannel,
  presentationName() {
    if (named !== '') return named;
    try {
      const kept = sessionStorage.getItem(KEPT) ?? '';
      named = isPresentationName(kept) ? kept : token();
      sessionStorage.setItem(KEPT, named);
    } catch {
      named = token();
    }
    return named;
  },
  loadTalkTimer() {
    try {
      return sessionStorage.getItem(TALK) ?? '';
    } catch {
      return '';
    }
  },
  saveTalkTimer(talk) {
    try {
      sessionStorage.setItem(TALK, talk);
    } catch {
      // It lasts as long as the page.
    }
  },
  takePosition() {
    try {
      const place = sessionStorage.getItem(PLACE) ?? '';
      sessionStorage.removeItem(PLACE);
      // Who has gone to another address in the same tab wants what that leads to.
      const [loaded] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
      return loaded?.type === 'navigate' ? '' : place;
    } catch {
      return '';
    }
  },
  savePosition(place) {
    try {
      sessionStorage.setItem(PLACE, place);
    } catch {
      // The page comes back without the presentation.
    }
  },
  token,
  time: () => Date.now(),
  openWindow: (address, name) => window.open(address, name, 'popup,width=1100,height=760') !== null,
  onHide: (callback) => window.addEventListener('pagehide', callback),
  onShow: (callback) => window.addEventListener('pageshow', callback),
};

/** Also where the page is not served securely, so that there is no `randomUUID`. */
function token(): string {
  return [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => (byte % 36).toString(36)).join('');
}
