import { expect, test } from 'vitest';
import { createExperimentService } from './service.ts';
import { EXPERIMENTS } from '../../content/experiment/index.ts';
import { measureTrial } from '../../content/experiment/random-timeouts/trial.ts';
import { TIMEOUT_RANGES } from '../../content/experiment/random-timeouts/settings.ts';

const asked = { experiment: 'random-timeouts', setting: '150-300' } as const;
const still = () => 0;

test('tries consecutive seeds, each as it would be tried alone', async () => {
  const answer = await createExperimentService(still)({ ...asked, type: 'runTrials', firstSeed: 11, count: 3 });
  const trials = [11, 12, 13].map((seed) => ({
    setting: '150-300',
    seed,
    took: measureTrial(TIMEOUT_RANGES[5]!, seed),
  }));
  expect(answer).toEqual({ ok: true, value: trials });
});

test('answers with as many as a slice of time holds, and with one at least', async () => {
  let wall = 0;
  const answer = await createExperimentService(() => (wall += 1000))({
    ...asked,
    type: 'runTrials',
    firstSeed: 1,
    count: 100,
  });
  expect(answer).toMatchObject({ value: [{ seed: 1 }] });
});

test('opens a trial', async () => {
  const answer = await createExperimentService(still)({ ...asked, type: 'getTrialScenario', seed: 5 });
  expect(answer).toMatchObject({ value: { from: { events: expect.any(Number) } } });
});

test.each(EXPERIMENTS)('$id: settings have names of their own and curves that only rise', ({ settings }) => {
  expect(new Set(settings.map(({ id }) => id)).size).toBe(settings.length);
  for (const { published } of settings) {
    for (const [i, point] of published.entries()) {
      const before = published[i - 1];
      if (before === undefined) continue;
      expect(point.at).toBeGreaterThan(before.at);
      expect(point.share).toBeGreaterThan(before.share);
    }
  }
});
