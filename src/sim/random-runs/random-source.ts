/** A seeded source of random integers for generating runs. */
import { drawRandom, scaleRandom } from '../util/random.ts';

/** Uniform integers from 0 to `max`, the same for the same seed. */
export type RandomSource = (max: number) => number;

/** 0xd1ce is an arbitrary id for the random stream. */
export function createRandomSource(seed: number): RandomSource {
  let counter = 0;
  return (max) => scaleRandom(drawRandom(seed, 0xd1ce, counter++), max);
}

export const pickRandom = <T>(list: readonly T[], random: RandomSource): T => list[random(list.length - 1)]!;
