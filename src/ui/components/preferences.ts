/** Small choices of a reader that this device remembers. Where the browser keeps nothing, they last as long as the page. */
type Preference = 'teachersNote' | 'panelWidth' | 'choicesOpen' | 'tourOffered';

const keyOf = (habit: Preference): string => `raftarium.${habit}`;

/** Keys that an earlier release wrote. They are read until the user makes a new choice. */
const FORMER_KEYS: Readonly<Partial<Record<Preference, string>>> = { panelWidth: 'raftarium.railWidth' };

export function readPreference(name: Preference): string | null {
  const former = FORMER_KEYS[name];
  return readStoredValue(keyOf(name)) ?? (former === undefined ? null : readStoredValue(former));
}

export function savePreference(name: Preference, choice: string): void {
  try {
    localStorage.setItem(keyOf(name), choice);
  } catch {
    // Nothing is lost but the choice.
  }
}

/** What stands under a key of this device; null for nothing, and where nothing can be read. */
export function readStoredValue(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}
