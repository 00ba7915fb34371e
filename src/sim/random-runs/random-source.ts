/** A seeded source of random integers for generating runs. */
import { drawRandom, scaleRandom } from '../util/random.ts';

/** Uniform integers from 0 to `max`, the same for the same seed. */
export type RandomSource = (max: number) => number;

/** An arbitrary id that the simulator's own streams don't use. */
const STREAM = 0xd1ce;

export function createRandomSource(seed: number): RandomSource {
  let counter = 0;
  return (max) => scaleRandom(drawRandom(seed, STREAM, counter++), max);
}

export const pickRandom = <T>(list: readonly T[], random: RandomSource): T => list[random(list.length - 1)]!;

/** Returns true with a probability of 1 in `n`. */
export const oneIn = (n: number, random: RandomSource): boolean => random(n - 1) === 0;

/** Returns 0 half of the time, and otherwise an integer from 0 to `max`. */
export const zeroOrRandom = (max: number, random: RandomSource): number => random(1) * random(max);

/** Picks one of the keys of `weights`, each with a probability that is proportional to its whole-number weight. */
export function pickWeighted<Key extends string>(weights: Readonly<Record<Key, number>>, random: RandomSource): Key {
  const keys = Object.keys(weights) as Key[];
  let rest = random(keys.reduce((total, key) => total + weights[key], 0) - 1);
  return keys.find((key) => (rest -= weights[key]) < 0)!;
}
