/** The user's preferences, which are stored on this device independently of any run. */
import { KEY_EVENT_KINDS } from './playback/state.ts';
import type { SliceStore } from './slice.ts';
import type { State } from './state.ts';
import type { DeviceStorage } from './storage/device-storage.ts';

type Preferences = Pick<State, 'theme' | 'reducedMotion' | 'singleKeys' | 'verbosity' | 'interests' | 'dock'>;
const KEY = 'preferences';

/**
 * Loads the stored preferences into the state, and saves every later change. Reduced motion is saved only if it differs
 * from the system setting, so that the app otherwise keeps following the system.
 */
export function persistPreferences(store: SliceStore<Preferences>, storage: DeviceStorage): void {
  const { reducedMotion: systemReducedMotion } = store.getState();
  store.setState(storage.load(KEY, read) ?? {});
  let stored = pick(store.getState());
  store.subscribe((state) => {
    const current = pick(state);
    if (keys.every((key) => current[key] === stored[key])) return;
    stored = current;
    const { reducedMotion, ...others } = current;
    storage.save(KEY, reducedMotion === systemReducedMotion ? others : current);
  });
}

const valid: { readonly [K in keyof Preferences]: (value: unknown) => boolean } = {
  theme: (value) => value === 'system' || value === 'light' || value === 'dark',
  reducedMotion: (value) => typeof value === 'boolean',
  singleKeys: (value) => typeof value === 'boolean',
  verbosity: (value) => value === 'all' || value === 'key' || value === 'off',
  interests: (value) =>
    Array.isArray(value) && value.every((kind) => (KEY_EVENT_KINDS as readonly unknown[]).includes(kind)),
  dock: (value) => value === 'timeline' || value === 'spaceTime',
};
const keys = Object.keys(valid) as (keyof Preferences)[];

function pick(state: Preferences): Preferences {
  return {
    theme: state.theme,
    reducedMotion: state.reducedMotion,
    singleKeys: state.singleKeys,
    verbosity: state.verbosity,
    interests: state.interests,
    dock: state.dock,
  };
}

/** Missing or invalid fields keep their defaults. Returns null only if the value is not an object. */
function read(value: unknown): Partial<Preferences> | null {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return null;
  const fields = value as Record<string, unknown>;
  return Object.fromEntries(keys.filter((key) => valid[key](fields[key])).map((key) => [key, fields[key]]));
}
