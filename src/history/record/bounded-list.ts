/** A list that keeps its newest items: when it is full, the older half goes. */
export interface BoundedList<T> {
  items: T[];
  readonly most: number;
}

export function createBoundedList<T>(most: number): BoundedList<T> {
  return { items: [], most };
}

export function pushBounded<T>(recent: BoundedList<T>, item: T): void {
  recent.items.push(item);
  if (recent.items.length > recent.most) recent.items = recent.items.slice(recent.most >> 1);
}
