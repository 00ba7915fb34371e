import { expect, test } from 'vitest';
import type { Run } from '../../../sim/state/types.ts';
import { scene } from '../../testing/scene.ts';
import { subjectFromScenarioText, handoutStepsOfRun } from './print-job.tsx';

const nothing = { goal: '', misconception: '', correction: '', teacher: '', minutes: 0, sections: [] };

test('goal and misconception are read from the text, comments or not', () => {
  expect(
    subjectFromScenarioText(
      '{ // a note\n "goal": "See it.", "misconception": "it holds", "minutes": 8, "sections": ["§5.4.2", 7] }',
    ),
  ).toEqual({ ...nothing, goal: 'See it.', misconception: 'it holds', minutes: 8, sections: ['§5.4.2'] });
  expect(subjectFromScenarioText('{ “goal”: “See it.” }')).toEqual({ ...nothing, goal: 'See it.' });
});

test.each(['', '[]', '{"goal": 7, "sections": "x"}', 'no JSON at all'])('%j tells nothing', (text) => {
  expect(subjectFromScenarioText(text)).toEqual(nothing);
});

test('the steps of a run built by hand are what was done in it, up to the moment that is shown', () => {
  const run: Run = {
    ...scene.run!,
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
