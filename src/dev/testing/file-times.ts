/** Collects the time of each test file from Vitest and Playwright, which run in separate processes. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { repositoryRoot } from '../setup/install.ts';

/** The environment variable with the path of the file that collects the times. Without it, none are recorded. */
export const TIMES_FILE_VARIABLE = 'RAFTARIUM_FILE_TIMES';

const LISTED_FILE_COUNT = 30;

/** Adds to the time of a test file. */
export function recordTime(testFile: string, milliseconds: number): void {
  const timesFile = process.env[TIMES_FILE_VARIABLE];
  const path = relative(repositoryRoot, testFile).replaceAll(sep, '/');
  if (timesFile) appendFileSync(timesFile, `${JSON.stringify([path, milliseconds])}\n`);
}

/** Returns the lines of a table, or none if no test has run. */
export function listSlowestFiles(timesFile: string): readonly string[] {
  if (!existsSync(timesFile)) return [];
  const totals = new Map<string, number>();
  for (const line of readFileSync(timesFile, 'utf8').trimEnd().split('\n')) {
    const [path, milliseconds] = JSON.parse(line) as [string, number];
    totals.set(path, (totals.get(path) ?? 0) + milliseconds);
  }
  const slowest = [...totals].toSorted(([, a], [, b]) => b - a).slice(0, LISTED_FILE_COUNT);
  return [
    `The ${slowest.length} slowest of ${totals.size} test files:`,
    ...slowest.map(([path, milliseconds]) => `${(milliseconds / 1000).toFixed(1).padStart(7)} s  ${path}`),
  ];
}
