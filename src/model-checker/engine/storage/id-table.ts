/** Returned for a key that is not in the table. */
export const MISSING = -1;

/**
 * A hash table from a pair of ids to an integer, with open addressing in one typed array. It is smaller and faster than
 * a Map for each first id. The first id must not be 0, which marks an empty slot.
 */
export class IdTable {
  private size = 0;
  /** Each slot holds two ids and a value. */
  private slots = new Int32Array(256 * SLOT_LENGTH);

  get(first: number, second: number): number {
    const { slots } = this;
    const offset = findSlot(slots, first, second);
    return slots[offset] === 0 ? MISSING : slots[offset + 2]!;
  }

  /** The key must not be in the table yet. */
  add(first: number, second: number, value: number): void {
    put(this.slots, first, second, value);
    if (2 * ++this.size * SLOT_LENGTH <= this.slots.length) return;
    const oldSlots = this.slots;
    this.slots = new Int32Array(2 * oldSlots.length);
    for (let offset = 0; offset < oldSlots.length; offset += SLOT_LENGTH)
      if (oldSlots[offset] !== 0) put(this.slots, oldSlots[offset]!, oldSlots[offset + 1]!, oldSlots[offset + 2]!);
  }

  get bytes(): number {
    return this.slots.byteLength;
  }
}

/** The integers per slot. This is one more than needed, because a power of two lets a bit mask select a slot. */
const SLOT_LENGTH = 4;

/** Returns the offset of the slot that has the key, or else of the empty slot in which the key belongs. */
function findSlot(slots: Int32Array, first: number, second: number): number {
  const mask = slots.length - SLOT_LENGTH;
  const hash = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b);
  let offset = (hash ^ (hash >>> 15)) & mask;
  while (slots[offset] !== 0 && (slots[offset] !== first || slots[offset + 1] !== second))
    offset = (offset + SLOT_LENGTH) & mask;
  return offset;
}

function put(slots: Int32Array, first: number, second: number, value: number): void {
  const offset = findSlot(slots, first, second);
  slots[offset] = first;
  slots[offset + 1] = second;
  slots[offset + 2] = value;
}
