/** The one run in the browser's storage, which all tabs share. */
import { type StoredRun, toStorageValue } from '../run/stored-run.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';

const STORAGE_KEY = 'run';

export interface RunSlot {
  load(): Promise<StoredRun | null>;
  /** Returns false on failure. */
  save(run: StoredRun): boolean;
  clear(): void;
  /** Whether another tab has stored a run since this one last loaded or saved. */
  isTakenByOtherTab(): boolean;
}

export function createRunSlot(storage: DeviceStorage): RunSlot {
  let knownText: string | null = null;
  const isTakenByOtherTab = (): boolean => ![null, knownText].includes(storage.loadText(STORAGE_KEY));
  return {
    async load() {
      // A first visit doesn't download the code that validates a run.
      if (storage.loadText(STORAGE_KEY) === null) return null;
      const { readStoredRun } = await import('../run/stored-run-reader.ts');
      knownText = storage.loadText(STORAGE_KEY);
      return storage.load(STORAGE_KEY, readStoredRun);
    },
    save(run) {
      const isSaved = storage.save(STORAGE_KEY, toStorageValue(run));
      knownText = storage.loadText(STORAGE_KEY);
      return isSaved;
    },
    clear: () => void (isTakenByOtherTab() || storage.remove(STORAGE_KEY)),
    isTakenByOtherTab,
  };
}
