/** The browser's storage on this device. It may be forbidden, full or broken: that is said once and nothing stops. */
import type { StorageLike, StoreEnvironment } from '../environment.ts';
import type { Notices } from '../notices/notices.ts';
import { storeText } from '../text.ts';

export interface DeviceStorage {
  /** The value under `key`, null when there is none. Text that `read` refuses is put aside under another key. */
  load<T>(key: string, read: (value: unknown) => T | null): T | null;
  /** False where it could not be kept. A list only grows: what another tab has added to it stays. */
  save(key: string, value: unknown): boolean;
  remove(key: string): void;
}

const PREFIX = 'raftarium.';
export const UNREADABLE_SUFFIX = '.unreadable';

interface Dependencies {
  readonly environment: Pick<StoreEnvironment, 'embedded' | 'storage'>;
  readonly notices: Pick<Notices, 'show'>;
}

export function createDeviceStorage({ environment, notices }: Dependencies): DeviceStorage {
  const say = (text: string) => notices.show('problem', text);
  let complained = false;
  function guarded<T>(act: (storage: StorageLike) => T, otherwise: T): T {
    try {
      // Within somebody else's page nothing is kept.
      if (environment.embedded()) return otherwise;
      return act(environment.storage());
    } catch {
      if (!complained) say(storeText.storageFails);
      complained = true;
      return otherwise;
    }
  }

  return {
    load: (key, read) =>
      guarded((storage) => {
        const text = storage.getItem(PREFIX + key);
        if (text === null) return null;
        const value = read(tryParseJson(text));
        if (value === null) {
          storage.setItem(PREFIX + key + UNREADABLE_SUFFIX, text);
          storage.removeItem(PREFIX + key);
          say(storeText.storedStateBroken(PREFIX + key + UNREADABLE_SUFFIX));
        }
        return value;
      }, null),
    save: (key, value) =>
      guarded((storage) => {
        const stored = Array.isArray(value) ? tryParseJson(storage.getItem(PREFIX + key) ?? '') : null;
        const whole = Array.isArray(stored) ? [...new Set([...stored, ...(value as unknown[])])] : value;
        storage.setItem(PREFIX + key, JSON.stringify(whole));
        return true;
      }, false),
    remove: (key) => guarded((storage) => storage.removeItem(PREFIX + key), undefined),
  };
}

/** Undefined where it is no JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
