/**
 * A small cache of recently seen state rows. Steps at different servers can happen in either order, so most states are
 * soon reached again. An exact match here is cheaper than computing a fingerprint and looking it up among millions.
 */
export class RecentRows {
  private readonly rows: Int32Array;

  constructor(width: number) {
    this.rows = new Int32Array(width << INDEX_BITS);
  }

  /** Adds the row, possibly evicting another. Returns false if it was already cached. A row must not be all zeros. */
  add(row: Int32Array): boolean {
    const { rows } = this;
    const width = row.length;
    let hash = 0;
    for (let i = 0; i < width; i++) hash = (Math.imul(hash ^ row[i]!, 0x9e3779b1) + (hash >>> 15)) | 0;
    const start = (hash >>> (32 - INDEX_BITS)) * width;
    let i = 0;
    while (i < width && rows[start + i] === row[i]) i++;
    if (i === width) return false;
    for (; i < width; i++) rows[start + i] = row[i]!;
    return true;
  }
}

/** 2^13 = 8,192 rows fit in the CPU cache. */
const INDEX_BITS = 13;
