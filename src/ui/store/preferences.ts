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
  store.setState(storage.load(KEY, readPreferences) ?? {});
  let savedPreferences = pickPreferences(store.getState());
  store.subscribe((state) => {
    const currentPreferences = pickPreferences(state);
    if (keys.every((key) => currentPreferences[key] === savedPreferences[key])) return;
    savedPreferences = currentPreferences;
    const { reducedMotion, ...withoutReducedMotion } = currentPreferences;
    storage.save(KEY, reducedMotion === systemReducedMotion ? withoutReducedMotion : currentPreferences);
  });
}

/**
 * `singleKeys` enables single-character shortcuts, `verbosity` controls screen reader announcements, `interests` lists
 * the kinds of key events, and `dock` chooses the view of the run's history.
 */
const validators: { readonly [K in keyof Preferences]: (value: unknown) => boolean } = {
  theme: (value) => value === 'system' || value === 'light' || value === 'dark',
  reducedMotion: (value) => typeof value === 'boolean',
  singleKeys: (value) => typeof value === 'boolean',
  verbosity: (value) => value === 'all' || value === 'key' || value === 'off',
  interests: (value) =>
    Array.isArray(value) && value.every((kind) => (KEY_EVENT_KINDS as readonly unknown[]).includes(kind)),
  dock: (value) => value === 'timeline' || value === 'spaceTime',
};
const keys = Object.keys(validators) as (keyof Preferences)[];

function pickPreferences(state: Preferences): Preferences {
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
function readPreferences(value: unknown): Partial<Preferences> | null {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return null;
  const fields = value as Record<string, unknown>;
  return Object.fromEntries(keys.filter((key) => validators[key](fields[key])).map((key) => [key, fields[key]]));
}
