/** A set of fingerprints in one typed array, by open addressing: 11 to 21 bytes each, and no work for the collector. */
export class FingerprintSet {
  size = 0;
  /** Two halves a slot. Both 0: empty. */
  private slots = new Int32Array(1024);

  /** Shortly before it grows, with the larger array: both are there for a moment. */
  get bytes(): number {
    const isNearlyFull = this.size > (this.slots.length / 2) * FULLEST * 0.99;
    return this.slots.byteLength * (isNearlyFull ? 3 : 1);
  }

  /** Whether it is new. */
  add(low: number, high: number): boolean {
    if (!put(this.slots, low, low === 0 && high === 0 ? 1 : high)) return false;
    if (++this.size > (this.slots.length / 2) * FULLEST) this.grow();
    return true;
  }

  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) if (old[at] || old[at + 1]) put(this.slots, old[at]!, old[at + 1]!);
  }
}

const FULLEST = 0.75;

function put(slots: Int32Array, low: number, high: number): boolean {
  const mask = slots.length - 1;
  let at = (low << 1) & mask;
  for (; slots[at] !== 0 || slots[at + 1] !== 0; at = (at + 2) & mask) {
    if (slots[at] === low && slots[at + 1] === high) return false;
  }
  slots[at] = low;
  slots[at + 1] = high;
  return true;
}
