/**
 * A set of fingerprints, the 64-bit hashes of visited states. It uses open addressing in one typed array, takes 11 to
 * 21 bytes per item, and creates no garbage.
 */
export class FingerprintSet {
  size = 0;
  /** Each slot holds a fingerprint's low half (0 if it is empty), and the sum of its high half and its crash count. */
  private slots = new Int32Array(1024);
  /** Keeps the compiler from removing the loads in `prefetch`. */
  private prefetched = 0;

  /**
   * Adds the fingerprint of a state that has spent `crashCount` crashes. Returns false instead if it has already been
   * added with at most that many.
   */
  add(low: number, high: number, crashCount = 0): boolean {
    // A `low` of 0 would look like an empty slot.
    if (!insertIfAbsent(this.slots, low || 1, (high + crashCount) | 0, crashCount)) return false;
    if (++this.size > (this.slots.length / 2) * MAX_LOAD_FACTOR) this.grow();
    return true;
  }

  /**
   * Loads the slot of a fingerprint into the processor's cache. A loop of these calls waits for many slots at the same
   * time, whereas a loop of `add` calls waits for one after the other.
   */
  prefetch(low: number): void {
    const { slots } = this;
    this.prefetched ^= slots[(low << 1) & (slots.length - 1)]! & 1;
  }

  private grow(): void {
    const oldSlots = this.slots;
    this.slots = new Int32Array(2 * oldSlots.length);
    for (let offset = 0; offset < oldSlots.length; offset += 2)
      if (oldSlots[offset] !== 0) insertIfAbsent(this.slots, oldSlots[offset]!, oldSlots[offset + 1]!, 0);
  }
}

const MAX_LOAD_FACTOR = 0.75;

/** An existing slot counts as a match if its sum is from `sum - crashCount` to `sum`. */
function insertIfAbsent(slots: Int32Array, low: number, sum: number, crashCount: number): boolean {
  const mask = slots.length - 1;
  let offset = (low << 1) & mask;
  for (; slots[offset] !== 0; offset = (offset + 2) & mask) {
    if (slots[offset] === low && (sum - slots[offset + 1]!) >>> 0 <= crashCount) return false;
  }
  slots[offset] = low;
  slots[offset + 1] = sum;
  return true;
}
