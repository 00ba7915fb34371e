/**
 * A hash set of fingerprints that uses open addressing in one typed array. It takes 11 to 21 bytes per item, and
 * creates no garbage.
 */
export class FingerprintSet {
  size = 0;
  /** Each slot holds the two halves of a fingerprint. A slot is empty if both are 0. */
  private slots = new Int32Array(1024);

  /**
   * The memory in use. Just before the set grows, this includes the new array, because both arrays exist while copying.
   */
  get bytes(): number {
    const isNearlyFull = this.size > (this.slots.length / 2) * MAX_LOAD_FACTOR * 0.99;
    return this.slots.byteLength * (isNearlyFull ? 3 : 1);
  }

  /** Adds the fingerprint, and returns whether it was new. */
  add(low: number, high: number): boolean {
    if (!put(this.slots, low, low === 0 && high === 0 ? 1 : high)) return false;
    if (++this.size > (this.slots.length / 2) * MAX_LOAD_FACTOR) this.grow();
    return true;
  }

  private grow(): void {
    const oldSlots = this.slots;
    this.slots = new Int32Array(2 * oldSlots.length);
    for (let offset = 0; offset < oldSlots.length; offset += 2)
      if (oldSlots[offset] || oldSlots[offset + 1]) put(this.slots, oldSlots[offset]!, oldSlots[offset + 1]!);
  }
}

const MAX_LOAD_FACTOR = 0.75;

function put(slots: Int32Array, low: number, high: number): boolean {
  const mask = slots.length - 1;
  let offset = (low << 1) & mask;
  for (; slots[offset] !== 0 || slots[offset + 1] !== 0; offset = (offset + 2) & mask) {
    if (slots[offset] === low && slots[offset + 1] === high) return false;
  }
  slots[offset] = low;
  slots[offset + 1] = high;
  return true;
}
