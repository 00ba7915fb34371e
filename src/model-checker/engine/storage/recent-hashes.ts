/**
 * A 62-bit hash of a model checker state. It tells apart states that differ only in how the servers are numbered. Each
 * half has 31 bits, because browsers store larger integers as separate objects.
 */
export interface ExactHash {
  readonly low: number;
  readonly high: number;
}

/** A small cache of hashes, in which a new hash evicts the one in its slot. */
export class RecentHashes {
  private readonly slots = new Int32Array(2 * SLOT_COUNT);

  /** Adds the hash, and returns false if it was already cached. */
  add(low: number, high: number): boolean {
    const { slots } = this;
    const offset = 2 * (low & (SLOT_COUNT - 1));
    if (slots[offset] === low && slots[offset + 1] === high) return false;
    slots[offset] = low;
    slots[offset + 1] = high;
    return true;
  }
}

/** The slots take 64 kB. More would recognize more states, but would no longer stay in the processor's cache. */
const SLOT_COUNT = 1 << 13;
