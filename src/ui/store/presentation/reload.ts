/** Resumes a presentation at the same moment after the page is reloaded. */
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
  /** Call when the page is closing. */
  save(): void;
  /** Call once, at startup. */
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

  async function resume(position: string): Promise<void> {
    const storedRun = readStoredRun(tryParseJson(position));
    if (storedRun !== null && getState().lesson === null) await runs.load(storedRun, false);
    present();
  }

  return {
    save() {
      const { presenting, lesson } = getState();
      // A lesson needs no saved position, because its step is in the URL.
      if (presenting) browser.savePosition(JSON.stringify(lesson === null ? capture.getCurrent() : null));
    },
    restore() {
      const position = browser.takePosition();
      if (position === '') return;
      // Wait until the URL's target has opened, because it may be a lesson.
      const unsubscribe = subscribe(({ phase, run }) => {
        if (phase !== 'ready' || run === null) return;
        unsubscribe();
        void resume(position);
      });
    },
  };
}
