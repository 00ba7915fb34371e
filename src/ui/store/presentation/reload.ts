/** A reload in front of a class leads back into the presentation, to the moment it was at. */
import type { LessonState } from '../lessons/state.ts';
import type { RunCapture } from '../lifecycle/run-capture.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { RunState } from '../run/state.ts';
import { readStoredRun } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';
import { tryParseJson } from '../storage/device-storage.ts';
import type { ViewState } from '../view/state.ts';
import type { PresentationEnvironment } from './environment.ts';

export interface PresentationReload {
  /** The page is being left. */
  save(): void;
  /** Once, at load. */
  restore(): void;
}

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState>;
  readonly capture: Pick<RunCapture, 'getCurrent'>;
  readonly runs: Pick<Runs, 'load'>;
}

export function createPresentationReload(
  { store, capture, runs }: Dependencies,
  browser: Pick<PresentationEnvironment, 'takePosition' | 'savePosition'>,
  present: () => void,
): PresentationReload {
  const { getState, subscribe } = store;

  async function goThere(place: string): Promise<void> {
    const stored = readStoredRun(tryParseJson(place));
    if (stored !== null && getState().lesson === null) await runs.load(stored, false);
    present();
  }

  return {
    save() {
      const { presenting, lesson } = getState();
      // The step of a lesson is in the address.
      if (presenting) browser.savePosition(JSON.stringify(lesson === null ? capture.getCurrent() : null));
    },
    restore() {
      const place = browser.takePosition();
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
