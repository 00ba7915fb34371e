/**
 * The number of cases for a randomized test: the usual number, times the environment variable `RAFTARIUM_TIMES`. Cases
 * are numbered, so a longer run starts with the usual ones, and a failing case has the same number in both.
 */
export const cases = (usual: number): number => usual * Number(process.env['RAFTARIUM_TIMES'] ?? 1);
