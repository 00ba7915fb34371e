/** Small choices of a reader that this device remembers. Where the browser keeps nothing, they last as long as the page. */
type Habit = 'teachersNote' | 'panelWidth' | 'choicesOpen' | 'tourOffered';

const keyOf = (habit: Habit): string => `raftarium.${habit}`;

/** Keys that an earlier release wrote. They are read until the user makes a new choice. */
const FORMER_KEYS: Readonly<Partial<Record<Habit, string>>> = { panelWidth: 'raftarium.railWidth' };

export function habit(name: Habit): string | null {
  const former = FORMER_KEYS[name];
  return stored(keyOf(name)) ?? (former === undefined ? null : stored(former));
}

export function remember(name: Habit, choice: string): void {
  try {
    localStorage.setItem(keyOf(name), choice);
  } catch {
    // Nothing is lost but the choice.
  }
}

/** What stands under a key of this device; null for nothing, and where nothing can be read. */
export function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}
