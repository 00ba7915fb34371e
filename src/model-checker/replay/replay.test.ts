/** @module-tag slow */
/** Random steps from the middle of random lives: the simulator must do each, and judge it as the search does. */
import { expect, test } from 'vitest';
import { createRandomSource, type RandomSource } from '../../sim/random-runs/random-source.ts';
import { restart } from '../claims/claim.ts';
import { successors } from '../engine/scripted-steps.ts';
import { StateSpace } from '../engine/state-space.ts';
import type { ModelStep } from '../engine/types.ts';
import { MUTANT_IDS } from '../../raft/mutants/index.ts';
import { simulateClientRun } from '../../sim/random-runs/client-runs.ts';
import { CHECKS, createWorld, stateHash, takeEvent, toArray, type World } from '../../sim/index.ts';
import { simulateFaultRun } from '../../sim/random-runs/fault-runs.ts';
import { cases } from '../../dev/testing/cases.ts';
import { prepareWorld, worldAfter } from './manual-world.ts';
import { type SafetyGhost, safetyObserver } from '../goals/safety-observer.ts';
import { modelFromWorld } from '../model.ts';
import { replaySteps } from './replay.ts';
import { runFrom } from '../problems.ts';
import { replayFromStart } from '../testing/queries.ts';

function someWorld(seed: number, dice: RandomSource): World {
  const unsafe = seed % 2 === 0 ? [MUTANT_IDS[dice(MUTANT_IDS.length - 1)]!] : [];
  const { run } = (seed % 5 === 0 ? simulateClientRun : simulateFaultRun)(seed, {
    steps: 12,
    servers: 1 + dice(4),
    unsafe,
  });
  const world = createWorld(run);
  for (let events = dice(500); events > 0 && world.violations.length === 0; events--) takeEvent(world);
  return world;
}

/** Mostly messages that are answered, or no leader would get anywhere. */
function someRun(space: StateSpace<unknown>, dice: RandomSource): readonly ModelStep<SafetyGhost>[] {
  const run: ModelStep<SafetyGhost>[] = [];
  for (let state = space.first; run.length < 40 && !run.at(-1)?.after.ghost.broken.length;) {
    const all = successors(space, state).filter(({ step }) => step.after !== step.before);
    const kinds = [...new Set(all.map(({ step }) => step.choice.do))];
    if (kinds.length === 0) break;
    const kind = dice(1) === 0 && kinds.includes('request') ? 'request' : kinds[dice(kinds.length - 1)];
    const some = all.filter(({ step }) => step.choice.do === kind);
    const next = some[dice(some.length - 1)]!;
    run.push(next.step as ModelStep<SafetyGhost>);
    state = next.state;
  }
  return run;
}

test.each(Array.from({ length: cases(30) }, (_, i) => i + 1))('life %i', (seed) => {
  const dice = createRandomSource(seed);
  const present = someWorld(seed, dice);
  const before = stateHash(present);
  const prepared = prepareWorld(present);
  const extras = { flights: dice(2), snapshots: dice(2), changes: dice(2), transfers: dice(1), reads: dice(1) };
  const bounds = { steps: Infinity, term: Infinity, writes: 5, crashes: 3, ...extras };
  const properties = CHECKS.map(({ id }) => id);
  const way = (['any', 'readIndex', 'follower'] as const)[dice(2)]!;
  const target = { observer: safetyObserver(prepared.world, properties), goal: {}, seesCrashes: dice(1) === 0, way };
  const run = someRun(new StateSpace(modelFromWorld(prepared.world, bounds, target)), dice);

  // `replay` compares the servers after every event.
  const violations = toArray(replayFromStart(replaySteps(prepared, run)).violations);
  const broken = properties.filter((id) => violations.some(({ check }) => check === id));
  expect((run.at(-1)?.after.ghost ?? target.observer.initial).broken).toEqual(broken);
  expect(stateHash(present)).toBe(before);
});

test('what a broken restart leaves out is still on the disk, so a second one loses no more', () => {
  const run = runFrom({ servers: 1, logs: ['1 1 1'], unsafe: ['losesTail'] }, [...restart(1), ...restart(1)]);
  expect(worldAfter(run).nodes[0]!.server.persistent.log.length).toBe(2);
});
