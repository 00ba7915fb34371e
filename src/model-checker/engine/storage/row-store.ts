/** Millions of equally long rows of integers. They lie in blocks, so that growing copies nothing and a queue can shrink. */
export class RowStore {
  private length = 0;
  private readonly blocks: (Int32Array | null)[] = [];

  push(row: Int32Array): void {
    const start = (this.length++ % BLOCK) * row.length;
    if (start === 0) this.blocks.push(new Int32Array(BLOCK * row.length));
    const block = this.blocks[this.blocks.length - 1]!;
    for (let i = 0; i < row.length; i++) block[start + i] = row[i]!;
  }

  read(position: number, row: Int32Array): void {
    const block = this.blocks[Math.floor(position / BLOCK)]!;
    const start = (position % BLOCK) * row.length;
    for (let i = 0; i < row.length; i++) row[i] = block[start + i]!;
  }

  /** Reads rows in their order, each for the last time. */
  take(position: number, row: Int32Array): void {
    this.read(position, row);
    if (position % BLOCK === BLOCK - 1) this.blocks[Math.floor(position / BLOCK)] = null;
  }
}

const BLOCK = 4096;
