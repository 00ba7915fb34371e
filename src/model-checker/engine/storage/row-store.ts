/**
 * Stores millions of integer rows of equal length. It allocates them in blocks, so growing never copies and consumed
 * blocks can be freed.
 */
export class RowStore {
  private length = 0;
  private readonly blocks: (Int32Array | null)[] = [];

  push(row: Int32Array): void {
    const start = (this.length++ % ROWS_PER_BLOCK) * row.length;
    if (start === 0) this.blocks.push(new Int32Array(ROWS_PER_BLOCK * row.length));
    const block = this.blocks[this.blocks.length - 1]!;
    for (let i = 0; i < row.length; i++) block[start + i] = row[i]!;
  }

  read(position: number, row: Int32Array): void {
    const block = this.blocks[Math.floor(position / ROWS_PER_BLOCK)]!;
    const start = (position % ROWS_PER_BLOCK) * row.length;
    for (let i = 0; i < row.length; i++) row[i] = block[start + i]!;
  }

  /** Reads a row and frees its block after the block's last row. Rows must be taken in order. */
  take(position: number, row: Int32Array): void {
    this.read(position, row);
    if (position % ROWS_PER_BLOCK === ROWS_PER_BLOCK - 1) this.blocks[Math.floor(position / ROWS_PER_BLOCK)] = null;
  }
}

const ROWS_PER_BLOCK = 4096;
