/**
 * The rows that came up lately. Steps at different servers can be taken in either order, so most states are soon reached
 * again, under the same names. To see that here is exact, and cheaper than a fingerprint and a look among millions.
 */
export class RecentRows {
  private readonly rows: Int32Array;

  constructor(width: number) {
    this.rows = new Int32Array(width << BITS);
  }

  /** False only if it was added before. It takes the place of another row. No row may be all zeros. */
  add(row: Int32Array): boolean {
    const { rows } = this;
    const width = row.length;
    let hash = 0;
    for (let i = 0; i < width; i++) hash = (Math.imul(hash ^ row[i]!, 0x9e3779b1) + (hash >>> 15)) | 0;
    const start = (hash >>> (32 - BITS)) * width;
    let i = 0;
    while (i < width && rows[start + i] === row[i]) i++;
    if (i === width) return false;
    for (; i < width; i++) rows[start + i] = row[i]!;
    return true;
  }
}

/** 8,192 rows stay in the processor's cache. */
const BITS = 13;
