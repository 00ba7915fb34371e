import { expect, test, vi } from 'vitest';
import { deepEqual } from '../deep-equal.ts';
import { startTestStore } from '../testing/test-store.ts';
import { createFakeModelCheckerWorkers } from '../testing/model-checker-workers.ts';
import { createGame } from './game.ts';

async function enterGame() {
  const testStore = await startTestStore();
  const game = createGame(testStore.storage, createFakeModelCheckerWorkers().start);
  await game.enter();
  const state = game.useGame.getState;
  const round = () => state().round!;
  async function waitForSearch() {
    await vi.waitUntil(() => state().search!.phase !== 'searching', { timeout: 60_000, interval: 1 });
    return state().search!;
  }
  return { testStore, game, state, round, waitForSearch };
}

test('following the hints solves a level in the fewest steps (par), the best score is saved, and the next visit opens the next level', async () => {
  const { testStore, game, state, round, waitForSearch } = await enterGame();
  const { level } = round();
  for (let step = 0; step < level.shortestStepCount; step++) {
    expect(round().violatesProperty).toBe(false);
    game.requestHint();
    const { choice } = (await waitForSearch()).foundRun!.steps[step]!;
    expect(round().nextSteps.filter((option) => deepEqual(option.choice, choice))).toHaveLength(1);
    await game.takeStep(choice);
  }
  expect(state().scores).toEqual({ [level.rule]: { steps: level.shortestStepCount, hints: level.shortestStepCount } });
  const { steps } = round().run;
  await game.startLevel(level);
  for (const { choice } of steps) await game.takeStep(choice);
  const secondVisit = createGame(testStore.storage, createFakeModelCheckerWorkers().start);
  await secondVisit.enter();
  expect(secondVisit.useGame.getState()).toMatchObject({
    scores: { [level.rule]: { hints: 0 } },
    round: { level: state().levels[1] },
  });
});

test('with all rules on, the search finds no violation and the user gets two steps more than the shortest solution (par)', async () => {
  const { game, state, round, waitForSearch } = await enterGame();
  const level = state().levels.find(({ rule }) => rule === 'votesForAnyLog')!;
  // The second argument turns the level's rule on.
  await game.startLevel(level, true);
  expect((await waitForSearch()).progress.result?.kind).toBe('none');
  for (let step = 0; step < level.shortestStepCount + 3; step++) {
    const [firstOption] = round().nextSteps;
    if (firstOption) await game.takeStep(firstOption.choice);
  }
  expect([round().run.steps.length, round().violatesProperty]).toEqual([level.shortestStepCount + 2, false]);
  await game.undo();
  expect(round().run.steps).toHaveLength(level.shortestStepCount + 1);
});
