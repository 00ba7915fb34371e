/** A list that keeps its newest items: when it is full, the older half goes. */
export interface BoundedList<T> {
  items: T[];
  readonly capacity: number;
}

export function createBoundedList<T>(capacity: number): BoundedList<T> {
  return { items: [], capacity };
}

export function pushBounded<T>(recent: BoundedList<T>, item: T): void {
  recent.items.push(item);
  if (recent.items.length > recent.capacity) recent.items = recent.items.slice(recent.capacity >> 1);
}
