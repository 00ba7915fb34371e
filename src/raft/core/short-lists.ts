/**
 * Builds the short lists of a step at their exact length. `push` and the spread syntax reserve space for 17 items, and
 * the history keeps thousands of these lists.
 */

export const NO_ITEMS: readonly never[] = [];

/** Appends an item. A list of three or more grows in place, so it must belong to the caller. */
export function withItem<T>(list: readonly T[], item: T): readonly T[] {
  switch (list.length) {
    case 0:
      return [item];
    case 1:
      return [list[0]!, item];
    case 2:
      return [list[0]!, list[1]!, item];
    default:
      (list as T[]).push(item);
      return list;
  }
}

/** Concatenates two lists without changing them. If one is empty, returns the other. */
export function joinLists<T>(first: readonly T[], second: readonly T[]): readonly T[] {
  if (first.length === 0) return second;
  if (second.length === 0) return first;
  let joined = first.length < 3 ? first : first.slice();
  for (const item of second) joined = withItem(joined, item);
  return joined;
}
