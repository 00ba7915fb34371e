/** A reload in front of a class leads back into the presentation, to the moment it was at. */
import type { Parts } from '../parts.ts';
import { tryParseJson } from '../storage/device-storage.ts';
import { readStoredRun } from '../run/stored-run.ts';
import type { PresentationEnvironment } from './environment.ts';

export interface PresentationReload {
  /** The page is being left. */
  keep(): void;
  /** Once, at load. */
  comeBack(): void;
}

export function createPresentationReload(
  parts: Pick<Parts, 'store' | 'runs' | 'runStorage'>,
  around: Pick<PresentationEnvironment, 'takePlace' | 'keepPlace'>,
  present: () => void,
): PresentationReload {
  const { getState, subscribe } = parts.store;

  async function goThere(place: string): Promise<void> {
    const stored = readStoredRun(tryParseJson(place));
    if (stored !== null && getState().lesson === null) await parts.runs.begin(stored, false);
    present();
  }

  return {
    keep() {
      const { presenting, lesson } = getState();
      // The step of a lesson is in the address.
      if (presenting) around.keepPlace(JSON.stringify(lesson === null ? parts.runStorage.present() : null));
    },
    comeBack() {
      const place = around.takePlace();
      if (place === '') return;
      // What the address leads to comes first: it may be a lesson.
      const stop = subscribe(({ phase, run }) => {
        if (phase !== 'ready' || run === null) return;
        stop();
        void goThere(place);
      });
    },
  };
}
