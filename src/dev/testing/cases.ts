/** Decides how many cases a randomized test or a sweep tries, and which. docs/testing.md lists the variables. */

/** Whether slow tests try all their cases. A run with its own seeds or its own number of cases is never cut down. */
export const IS_FULL_RUN = ['RAFTARIUM_FULL', 'RAFTARIUM_SEED', 'RAFTARIUM_TIMES'].some((name) => process.env[name]);

/** Other runs try one case in this many. */
const SAMPLE_INTERVAL = 5;

/** The seed of a randomized test's first case. Set the environment variable `RAFTARIUM_SEED` to try fresh cases. */
export const FIRST_SEED = Number(process.env['RAFTARIUM_SEED'] ?? 1);

/** Only the whole default range is known to reach each rare situation. */
export const HAS_ALL_DEFAULT_SEEDS = IS_FULL_RUN && FIRST_SEED === 1;

/**
 * Returns the number of cases for a randomized test: `count` times the environment variable `RAFTARIUM_TIMES`. Cases
 * are numbered, so a longer test run starts with the default cases, and a failing case has the same number in both.
 */
export const scaledCaseCount = (count: number): number => count * Number(process.env['RAFTARIUM_TIMES'] ?? 1);

/** The number of cases for a slow randomized test that tries `count` in a full run. */
export const sampledCaseCount = (count: number): number =>
  IS_FULL_RUN ? scaledCaseCount(count) : Math.ceil(count / SAMPLE_INTERVAL);

/** The seeds for a slow randomized test that tries `count` in a full run, after `skippedCount` that other tests try. */
export const seedsFor = (count: number, skippedCount = 0): readonly number[] =>
  Array.from({ length: sampledCaseCount(count) }, (_, i) => FIRST_SEED + skippedCount + i);

/**
 * The cases that a sweep visits: all in a full run, and otherwise evenly spaced ones and those for which `isRequired`
 * holds. Sweeps over the same list visit different cases if their `offset` differs.
 */
export const sampleOf = <Case>(
  cases: readonly Case[],
  { offset = 0, isRequired }: { readonly offset?: number; readonly isRequired?: (each: Case) => boolean } = {},
): readonly Case[] =>
  cases.filter((each, i) => IS_FULL_RUN || i % SAMPLE_INTERVAL === offset % SAMPLE_INTERVAL || isRequired?.(each));
