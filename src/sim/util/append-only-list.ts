/**
 * A list that only grows, as a value: like a log, it is a shared array with a length. Appending in place is legal only
 * where the array ends, so a fork costs nothing and two forks never disturb each other. Where the like already follows
 * in the array, a replay is doing again what was done first, and shares it.
 */
export interface AppendOnlyList<T> {
  readonly items: readonly T[];
  readonly length: number;
}

export function emptyList<T>(): AppendOnlyList<T> {
  return { items: [], length: 0 };
}

export function appendItem<T>(tail: AppendOnlyList<T>, item: T): AppendOnlyList<T> {
  if (tail.length < tail.items.length && deepEqual(tail.items[tail.length], item)) {
    return { items: tail.items, length: tail.length + 1 };
  }
  const items = (tail.length === tail.items.length ? tail.items : tail.items.slice(0, tail.length)) as T[];
  items.push(item);
  return { items, length: tail.length + 1 };
}

/** The element at `position`, counted from 0; undefined beyond the end. */
export function itemAt<T>(tail: AppendOnlyList<T>, position: number): T | undefined {
  return position < tail.length ? tail.items[position] : undefined;
}

export function toArray<T>(tail: AppendOnlyList<T>): T[] {
  return tail.items.slice(0, tail.length);
}

/** Equal plain data, numbers in typed arrays included. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const keys = Object.keys(a) as (keyof typeof a)[];
  return keys.length === Object.keys(b).length && keys.every((key) => deepEqual(a[key], b[key]));
}
