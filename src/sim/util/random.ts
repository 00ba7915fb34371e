/**
 * Counter-based random numbers: each draw is a hash of (seed, stream, counter). Only the counters need to be stored,
 * and draws from one stream don't affect any other stream.
 */

/** The purpose of a draw. Each purpose has a separate stream for each server or directed link. */
export const RandomPurpose = {
  electionTimeout: 1,
  electionJitter: 2,
  heartbeatJitter: 3,
  latency: 4,
  loss: 5,
  duplication: 6,
  duplicateLatency: 7,
  clientChoice: 8,
  /** Picks a random next event while events wait to be chosen (the manual clock). */
  manualClockChoice: 9,
  diskWriteJitter: 10,
  // The delay before a candidate sends RequestVote while its new term is still being written to disk.
  voteRequestDelay: 11,
  // Jitter of the timer that measures how long a server has not heard from a leader.
  minElectionJitter: 12,
  flakyLink: 13,
} as const;
export type RandomPurpose = (typeof RandomPurpose)[keyof typeof RandomPurpose];

/** A 32-bit hash of a text. */
export function textHash(text: string): number {
  let hash = text.length;
  for (let i = 0; i < text.length; i++) hash = mixBits(hash ^ text.charCodeAt(i));
  return hash >>> 0;
}

/** One more than the highest server id (51), rounded up to a power of two. */
const ID_RANGE = 64;

/** The stream of `purpose` on the directed link from `from` to `to`. Without `to`, it is the stream of `from` itself. */
export function streamOf(purpose: RandomPurpose, from: number, to = 0): number {
  return (purpose * ID_RANGE + from) * ID_RANGE + to;
}

/** Large odd multipliers, which spread consecutive integers over all 32 bits before they are combined in a hash. */
export const GOLDEN_RATIO_MULTIPLIER = 0x9e3779b1;
export const MURMUR_MULTIPLIER = 0x85ebca6b;

/** A uniform 32-bit unsigned integer. */
export function drawRandom(seed: number, stream: number, counter: number): number {
  return (
    mixBits(mixBits(seed ^ Math.imul(stream, GOLDEN_RATIO_MULTIPLIER)) ^ Math.imul(counter, MURMUR_MULTIPLIER)) >>> 0
  );
}

/** Maps `bits`, an unsigned 32-bit integer, uniformly to an integer from 0 to `max`. */
export function scaleRandom(bits: number, max: number): number {
  return Math.floor((bits / 0x1_0000_0000) * (max + 1));
}

/** A bijection on 32-bit integers in which every input bit affects every output bit (MurmurHash3's finalizer). */
export function mixBits(value: number): number {
  let h = value;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}
