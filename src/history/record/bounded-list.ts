/** A list that keeps its newest items. When it exceeds its capacity, the older half is dropped. */
export interface BoundedList<T> {
  items: T[];
  readonly capacity: number;
}

export function createBoundedList<T>(capacity: number): BoundedList<T> {
  return { items: [], capacity };
}

export function pushBounded<T>(list: BoundedList<T>, item: T): void {
  list.items.push(item);
  if (list.items.length > list.capacity) list.items = list.items.slice(list.capacity >> 1);
}
