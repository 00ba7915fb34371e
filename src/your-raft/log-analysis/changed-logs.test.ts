/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { scaledCaseCount, seedsFor } from '#dev/testing/cases.ts';
import { analyzeLines } from './testing/analyze-lines.ts';
import { type KnownFormat, type Trial, tryChanges } from './testing/changed-logs.ts';
import { LOG_WRITERS } from './testing/known-logs.ts';
import { verdictOf } from './verdict.ts';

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

describe('a follower restarts without an entry that it knew to be committed', () => {
  const line = (time: number, fields: object) =>
    `RAFT ${JSON.stringify({ time, server: 1, term: 1, role: 'follower', ...fields })}`;
  const verdictWith = async (committedFields: object, laterFields: object) =>
    verdictOf(
      await analyzeLines([
        line(0, { log: [1], commitIndex: 1, persisted: true }),
        line(10, { log: [1, 1], commitIndex: 2, ...committedFields }),
        line(20, { log: [1], persisted: true, ...laterFields }),
      ]),
    );

  test('gets no answer if only its other lines say that they are persisted', async () => {
    for (const laterFields of [{}, { commitIndex: 0 }])
      expect(await verdictWith({}, laterFields)).not.toBeOneOf(['violated', 'noViolationFound']);
    const trials = await tryChanges('stateLines', 854_032);
    expect(trials.filter((trial) => hasAnswer(trial) && trial.verdict !== trial.expected)).toEqual([]);
  });

  test.each([
    ['the entry was persisted', { persisted: true }, {}],
    ['the later line doesn’t say that it is persisted', {}, { persisted: undefined }],
    ['its commitIndex shows that it has not restarted', {}, { commitIndex: 1 }],
    ['another entry has taken the place', {}, { log: [1, 2], term: 2 }],
  ])('is accused if %s', async (_, committedFields, laterFields) =>
    expect(await verdictWith(committedFields, laterFields)).toBe('violated'),
  );
});
