/**
 * Returns the number of cases for a randomized test: `count` times the environment variable `RAFTARIUM_TIMES`. Cases
 * are numbered, so a longer test run starts with the default cases, and a failing case has the same number in both.
 */
export const scaledCaseCount = (count: number): number => count * Number(process.env['RAFTARIUM_TIMES'] ?? 1);
