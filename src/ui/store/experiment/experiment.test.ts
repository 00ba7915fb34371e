import { describe, expect, test } from 'vitest';
import type { ExperimentApi } from '../../../workers/experiment/protocol.ts';
import { createExperimentService } from '../../../workers/experiment/service.ts';
import { randomTimeouts } from '../../../content/experiment/index.ts';
import { FakeWorker } from '../../../workers/rpc/testing/fake-worker.ts';
import { flushPromises } from '../testing/environment.ts';
import { createExperimentStore } from './experiment.ts';
import {
  findFastestSetting,
  getTimeAtQuantile,
  createTrialSeries,
  findLongestTailSetting,
  getMeanTime,
  getPublishedTime,
  getTrialAtQuantile,
  withTrials,
} from './results.ts';

/** Runs the real service, but only when the test says so. */
class Bench extends FakeWorker<ExperimentApi> {
  /** Replies to the latest request with at most this many trials. */
  async answer(trials: number): Promise<void> {
    let left = trials;
    this.reply(await createExperimentService(() => (left-- > 0 ? 0 : Infinity))(this.requests.at(-1)!));
    await flushPromises();
  }
}

function begin(settings = randomTimeouts.settings.slice(-2)) {
  const benches: Bench[] = [];
  const { useExperiment, experimentActions } = createExperimentStore(
    { ...randomTimeouts, settings },
    () => benches[benches.push(new Bench()) - 1]!,
    5,
  );
  const counts = () => useExperiment.getState().lines.map(({ trials }) => trials.length);
  const lockIn = () => {
    experimentActions.setPrediction({ fastest: settings[0]!.id, longestTail: settings[1]!.id });
    experimentActions.start();
  };
  return { ...experimentActions, state: useExperiment.getState, benches, counts, lockIn };
}

describe('an experiment', () => {
  test('starts when both questions have been answered, and not before', () => {
    const { start, setPrediction: expects, state, benches } = begin();
    start();
    expects({ fastest: '150-200' });
    start();
    expect([state().phase, benches.length]).toEqual(['asking', 0]);
    expects({ longestTail: '150-300' });
    start();
    expect([state().phase, benches.length]).toEqual(['running', 1]);
    expects({ fastest: '150-300' });
    expect(state().expected).toEqual({ fastest: '150-200', longestTail: '150-300' });
  });

  test('asks for what is missing of each line, from the quickest on, until all is there', async () => {
    const { lockIn, state, benches, counts } = begin();
    lockIn();
    await benches[0]!.answer(2);
    expect(counts()).toEqual([0, 2]);
    expect(benches[0]!.requests.at(-1)).toMatchObject({ setting: '150-300', firstSeed: 3, count: 3 });
    await benches[0]!.answer(9);
    expect(counts()).toEqual([0, 5]);
    await benches[0]!.answer(9);
    expect([state().phase, counts()]).toEqual(['done', [5, 5]]);
    for (const { trials } of state().lines)
      expect(trials.map(({ seed }) => seed).sort((a, b) => a - b)).toEqual([1, 2, 3, 4, 5]);
  });

  test('stops at once, keeps what it has, and goes on from there with another worker', async () => {
    const { lockIn, stop, start, state, benches, counts } = begin();
    lockIn();
    await benches[0]!.answer(3);
    stop();
    await benches[0]!.answer(3);
    expect([state().phase, counts(), benches[0]!.terminated]).toEqual(['stopped', [0, 3], true]);
    start();
    expect(benches[1]!.requests).toMatchObject([{ firstSeed: 4, count: 2 }]);
    expect(state().phase).toBe('running');
  });

  test('tries more on top of what was tried', async () => {
    const { lockIn, setTrialCount, state, benches } = begin();
    lockIn();
    await benches[0]!.answer(9);
    await benches[0]!.answer(9);
    setTrialCount(8);
    expect(state().phase).toBe('stopped');
    expect(state().lines.map(({ wanted }) => wanted)).toEqual([8, 8]);
    setTrialCount(3);
    expect(state().lines.map(({ wanted }) => wanted)).toEqual([5, 5]);
  });

  test('says when its worker dies, and can be tried again', async () => {
    const { lockIn, start, state, benches, counts } = begin();
    lockIn();
    await benches[0]!.answer(2);
    benches[0]!.crash();
    expect([state().phase, counts()]).toEqual(['failed', [0, 2]]);
    start();
    // The old worker has nothing to say any more.
    benches[0]!.crash();
    expect([state().phase, benches.length]).toEqual(['running', 2]);
  });

  test('fails when a trial throws', async () => {
    const { lockIn, state, benches } = begin();
    lockIn();
    benches[0]!.reply({ ok: false, error: { kind: 'crashed', message: 'invariant' } });
    await flushPromises();
    expect([state().phase, benches[0]!.terminated]).toEqual(['failed', true]);
  });

  test('can be asked anew from nothing', async () => {
    const { lockIn, reset, state, benches, counts } = begin();
    lockIn();
    await benches[0]!.answer(4);
    reset();
    expect(state()).toMatchObject({ phase: 'asking', expected: { fastest: '', longestTail: '' } });
    expect([counts(), benches[0]!.terminated]).toEqual([[0, 0], true]);
  });

  test('fetches a trial as a scenario', async () => {
    const { fetchTrial, leave, benches } = begin();
    const fetched = fetchTrial('150-200', 3);
    await benches[0]!.answer(1);
    expect((await fetched)?.text).toContain('Election timeouts of 150–200 ms, trial 3');
    const lost = fetchTrial('150-200', 4);
    leave();
    expect(await lost).toBeNull();
  });
});

describe('its figures', () => {
  const setting = { ...randomTimeouts.settings[0]!, timeLimit: 1000 };
  const line = (...elapsed: readonly (number | null)[]) =>
    withTrials(
      createTrialSeries(setting, elapsed.length),
      elapsed.map((elapsed, i) => ({ setting: setting.id, seed: i + 1, elapsed })),
    );

  test('a share of the trials was no longer than its figure', () => {
    const ten = line(10, 90, 20, 80, 30, 70, 40, 60, 50, 100);
    expect([0.5, 0.9, 0.99].map((share) => getTimeAtQuantile(ten, share)?.time)).toEqual([50, 90, 100]);
    expect(getTrialAtQuantile(ten, 0.5)).toMatchObject({ seed: 9, elapsed: 50 });
    expect(getMeanTime(ten)).toEqual({ time: 55, atLeast: false });
    expect(getTimeAtQuantile(line(), 0.5)).toBeNull();
    expect(getMeanTime(line())).toBeNull();
  });

  test('what was given up is longer than all others, and makes means lower bounds', () => {
    const four = line(null, 10, 20, 30);
    expect(four.capped).toBe(1);
    expect(getTimeAtQuantile(four, 0.75)).toEqual({ time: 30, atLeast: false });
    expect(getTimeAtQuantile(four, 0.99)).toEqual({ time: 1000, atLeast: true });
    expect(getMeanTime(four)).toEqual({ time: 265, atLeast: true });
  });

  test('the fastest and the longest, once all have some', () => {
    const named = (id: string, ...elapsed: readonly (number | null)[]) => ({
      ...line(...elapsed),
      setting: { ...setting, id },
    });
    expect(findFastestSetting([named('a', 5), named('b')])).toBe('');
    const lines = [named('a', 30, 40, 50), named('b', 10, 20, 60), named('c', 1, 25, null)];
    expect([findFastestSetting(lines), findLongestTailSetting(lines)]).toEqual(['b', 'c']);
  });

  test('what was published, where it was', () => {
    const { published } = randomTimeouts.settings[2]!;
    expect(getPublishedTime(published, 0.5)).toBe(287_000);
    expect(getPublishedTime(published, 0.4)).toBeNull();
  });
});
