/**
 * Computes 64-bit fingerprints of states that don't depend on server ids. It sorts the servers by a hash of everything
 * that the state says about each, and hashes the state in that order. Barring collisions, equal fingerprints mean that
 * the states are equal up to renaming servers. Tied servers keep their order, so a few symmetric states get different
 * fingerprints. That costs time but never skips a state.
 */
import { type HashShape, mixHigh, mixLow } from './shape.ts';

export class Fingerprints {
  /** The two 32-bit halves of the most recent fingerprint. */
  low = 0;
  high = 0;
  /** For each part and server, the two halves of the part's hash for that server. Part 0 represents an empty slot. */
  private hashes: Int32Array;
  private partCount = 1;
  private readonly serverCount: number;
  private readonly symmetryPartId: number;
  private readonly sortKeys: Int32Array;
  private readonly order: Int32Array;

  /** Two servers are interchangeable only if they have the same hash in `fixed`. */
  constructor(servers: number, fixed: HashShape) {
    this.serverCount = servers;
    this.hashes = new Int32Array(2 * servers * 256);
    this.sortKeys = new Int32Array(servers);
    this.order = new Int32Array(servers);
    this.symmetryPartId = this.register(fixed);
  }

  /**
   * Assigns a number to a part of a state, such as a node, a message or the ghost state. `shape` is a list of two-word
   * hashes of the part: first one that is independent of server ids, and then one for each server.
   */
  register(shape: HashShape): number {
    const width = 2 * this.serverCount;
    const start = this.partCount * width;
    if (start === this.hashes.length) {
      const largerHashes = new Int32Array(2 * start);
      largerHashes.set(this.hashes);
      this.hashes = largerHashes;
    }
    for (let offset = 0; offset < width; offset += 2) {
      this.hashes[start + offset] = mixLow(shape[0]!, shape[offset + 2] ?? 0);
      this.hashes[start + offset + 1] = mixHigh(shape[1]!, shape[offset + 3] ?? 0);
    }
    return this.partCount++;
  }

  /**
   * Computes `low` and `high` for a row of part numbers. The parts' hashes are summed, so the order of messages in
   * flight doesn't matter.
   */
  compute(state: Int32Array): void {
    this.sort(state);
    this.low = this.high = 0;
    this.add(this.symmetryPartId);
    for (let i = state.length - 1; i >= 0; i--) if (state[i] !== 0) this.add(state[i]!);
  }

  private sort(state: Int32Array): void {
    const { hashes, serverCount, sortKeys, order } = this;
    const width = 2 * serverCount;
    for (let server = 0; server < serverCount; server++) {
      let key = hashes[this.symmetryPartId * width + 2 * server]!;
      for (let i = state.length - 1; i >= 0; i--) key = (key + hashes[state[i]! * width + 2 * server]!) | 0;
      let rank = server;
      for (; rank > 0 && sortKeys[rank - 1]! > key; rank--) {
        sortKeys[rank] = sortKeys[rank - 1]!;
        order[rank] = order[rank - 1]!;
      }
      sortKeys[rank] = key;
      order[rank] = 2 * server;
    }
  }

  private add(part: number): void {
    const { hashes, serverCount, order } = this;
    let low = 0;
    let high = 0;
    for (let rank = 0; rank < serverCount; rank++) {
      const offset = part * 2 * serverCount + order[rank]!;
      // The hashes are already well mixed, so one multiplication is enough to make the result depend on their order.
      low = Math.imul(low ^ hashes[offset]!, 0x9e3779b1);
      high = Math.imul(high ^ hashes[offset + 1]!, 0xc2b2ae35);
      low ^= low >>> 15;
      high ^= high >>> 16;
    }
    this.low = (this.low + low) | 0;
    this.high = (this.high + high) | 0;
  }
}
