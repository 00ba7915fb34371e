/** A list of 32-bit integers that can be emptied and reused, so that filling it rarely allocates memory. */
export class IntegerList {
  length = 0;
  /** Only the first `length` are in the list. Growing the list replaces the array. */
  items: Int32Array = new Int32Array(256);

  push(item: number): void {
    if (this.length === this.items.length) this.items = doubled(this.items);
    this.items[this.length++] = item;
  }

  /** Appends a few items, which the caller must then set. Returns the index of the first. */
  extend(count: number): number {
    const start = this.length;
    this.length = start + count;
    if (this.length > this.items.length) this.items = doubled(this.items);
    return start;
  }

  /** Returns the items and empties the list. */
  drain(): Int32Array {
    const items = this.items.slice(0, this.length);
    this.length = 0;
    return items;
  }
}

/** Returns a copy of the array with twice the length. */
export function doubled(items: Int32Array): Int32Array {
  const largerItems = new Int32Array(2 * items.length);
  largerItems.set(items);
  return largerItems;
}
