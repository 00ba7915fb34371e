/** @module-tag slow */
import { expect, test } from 'vitest';
import { scaledCaseCount, seedsFor } from '#dev/testing/cases.ts';
import { type KnownFormat, type Trial, tryChanges } from './testing/changed-logs.ts';
import { LOG_WRITERS } from './testing/known-logs.ts';

/** A log is unreadable if every line lacks a required field, which is no answer either. */
const hasAnswer = ({ verdict }: Trial): boolean => verdict === 'violated' || verdict === 'noViolationFound';

test.each(Object.keys(LOG_WRITERS) as KnownFormat[])(
  'a change to a log in the format %s keeps its verdict or gives no answer',
  { timeout: scaledCaseCount(120_000) },
  async (format) => {
    const trials: (Trial & { seed: number })[] = [];
    for (const seed of seedsFor(100))
      for (const trial of await tryChanges(format, seed)) trials.push({ ...trial, seed, files: {} });
    const wrong = trials.filter((trial) => hasAnswer(trial) && trial.verdict !== trial.expected);
    expect(wrong.map(({ seed, changes, verdict }) => `seed ${seed}, ${changes.join(' and ')}: ${verdict}`)).toEqual([]);
    // Giving no answer to everything would pass too.
    const mild = trials.filter(
      ({ changes }) => !changes.includes('joinNewestFirst') && !changes.includes('omitDefaults'),
    );
    expect(mild.filter(hasAnswer).length / mild.length).toBeGreaterThan(0.85);
  },
);
