import { expect, test } from 'vitest';
import type { Run } from '../../../sim/state/types.ts';
import { scene } from '../../testing/scene.ts';
import { subjectFromScenarioText, handoutStepsOfRun } from './print-job.tsx';

const emptySubject = { goal: '', misconception: '', correction: '', teacher: '', minutes: 0, sections: [] };

test('reads the metadata from scenario text, even with comments or curly quotes', () => {
  expect(
    subjectFromScenarioText(
      '{ // a note\n "goal": "See it.", "misconception": "it holds", "minutes": 8, "sections": ["§5.4.2", 7] }',
    ),
  ).toEqual({ ...emptySubject, goal: 'See it.', misconception: 'it holds', minutes: 8, sections: ['§5.4.2'] });
  expect(subjectFromScenarioText('{ “goal”: “See it.” }')).toEqual({ ...emptySubject, goal: 'See it.' });
});

test.each(['', '[]', '{"goal": 7, "sections": "x"}', 'no JSON at all'])('returns empty metadata for %j', (text) => {
  expect(subjectFromScenarioText(text)).toEqual(emptySubject);
});

test("a run without a scenario prints the user's actions up to the current time as its steps", () => {
  const run: Run = {
    ...scene.run!,
    // `at` is the time in microseconds, and `after` is the number of events that precede the command at that time.
    commands: [
      { at: 500_000, after: 20, name: 'crash', args: { server: 3 } },
      { at: 900_000, after: 31, name: 'restart', args: { server: 3 } },
    ],
  };
  expect(handoutStepsOfRun(run, 600_000).map(({ moment, note }) => [moment.now, note])).toEqual([
    [500_000, 'S3 crashes.'],
  ]);
  expect(handoutStepsOfRun(run, 900_000)).toHaveLength(2);
});
