/**
 * A state as 64 bits that do not depend on the names of its servers. The servers are sorted by all that the state says about
 * each, and the state is hashed in that order. Equal fingerprints mean equal states but for names. Servers that tie keep
 * their order, so a few states are seen under two sets of names: that costs time and loses nothing.
 */
import { type HashShape, mixHigh, mixLow } from './shape.ts';

export class Fingerprints {
  /** The halves of the last fingerprint taken. */
  low = 0;
  high = 0;
  /** By part and server, the two halves of what the part says about that server. Part 0 is "none". */
  private said: Int32Array;
  private parts = 1;
  private readonly servers: number;
  private readonly fixed: number;
  private readonly keys: Int32Array;
  private readonly order: Int32Array;

  /** Only servers about which `fixed` says the same can change places. */
  constructor(servers: number, fixed: HashShape) {
    this.servers = servers;
    this.said = new Int32Array(2 * servers * 256);
    this.keys = new Int32Array(servers);
    this.order = new Int32Array(servers);
    this.fixed = this.register(fixed);
  }

  /** Numbers a part of states: a node, a message, a ghost. */
  register(shape: HashShape): number {
    const width = 2 * this.servers;
    const start = this.parts * width;
    if (start === this.said.length) {
      const larger = new Int32Array(2 * start);
      larger.set(this.said);
      this.said = larger;
    }
    for (let at = 0; at < width; at += 2) {
      this.said[start + at] = mixLow(shape[0]!, shape[at + 2] ?? 0);
      this.said[start + at + 1] = mixHigh(shape[1]!, shape[at + 3] ?? 0);
    }
    return this.parts++;
  }

  /** Of the numbers of a state's parts. Their hashes are added up, so the order of messages in flight does not count. */
  take(state: Int32Array): void {
    this.sort(state);
    this.low = this.high = 0;
    this.add(this.fixed);
    for (let i = state.length - 1; i >= 0; i--) if (state[i] !== 0) this.add(state[i]!);
  }

  private sort(state: Int32Array): void {
    const { said, servers, keys, order } = this;
    const width = 2 * servers;
    for (let server = 0; server < servers; server++) {
      let key = said[this.fixed * width + 2 * server]!;
      for (let i = state.length - 1; i >= 0; i--) key = (key + said[state[i]! * width + 2 * server]!) | 0;
      let place = server;
      for (; place > 0 && keys[place - 1]! > key; place--) {
        keys[place] = keys[place - 1]!;
        order[place] = order[place - 1]!;
      }
      keys[place] = key;
      order[place] = 2 * server;
    }
  }

  private add(part: number): void {
    const { said, servers, order } = this;
    let low = 0;
    let high = 0;
    for (let place = 0; place < servers; place++) {
      const at = part * 2 * servers + order[place]!;
      // What is said is well stirred already, so one multiplication is enough to make its place count.
      low = Math.imul(low ^ said[at]!, 0x9e3779b1);
      high = Math.imul(high ^ said[at + 1]!, 0xc2b2ae35);
      low ^= low >>> 15;
      high ^= high >>> 16;
    }
    this.low = (this.low + low) | 0;
    this.high = (this.high + high) | 0;
  }
}
