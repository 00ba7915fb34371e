/** Tests the game "Break it", in which each level turns off one rule and the user chooses steps that violate safety. */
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

test('hints solve a level in the fewest steps, the best score is saved, and the next level opens next time', async () => {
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

test('with all rules on, no violation is found, and the user gets two steps more than the shortest solution', async () => {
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
