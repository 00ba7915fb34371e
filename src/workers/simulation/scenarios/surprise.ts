/** Generates a "surprise" run: a scenario with random faults. The same seed always gives the same run. */
import type { ScenarioResult } from '../../../formats/scenario/index.ts';
import {
  advanceTo,
  type CommandCall,
  commandRejection,
  createWorld,
  defaultRun,
  executeCommand,
  type World,
} from '../../../sim/index.ts';
import { NOBODY, type ServerId } from '../../../raft/core/types.ts';
import { MS } from '../../../sim/util/time.ts';
import {
  createRandomSource,
  pickRandom,
  pickWeighted,
  type RandomSource,
} from '../../../sim/random-runs/random-source.ts';
import { ANY_SERVER } from '../../../sim/util/wildcards.ts';

const CLUSTER_SIZES = [3, 5, 5, 7] as const;
/** The time before the first command, which is enough to elect a leader. */
const WARM_UP_TIME = 800 * MS;
const COMMAND_COUNT = 9;
/** The range of the wait between two commands. The longer waits leave time for an election. */
const SHORTEST_WAIT = 60 * MS;
const LONGEST_WAIT = 520 * MS;
/** The time that the cluster gets to recover after all faults have been repaired. */
const RECOVERY_TIME = 900 * MS;
/** An arbitrary number that makes the random choices here independent of the simulation's own. */
const RANDOM_STREAM_ID = 0x5eed;

export function createSurpriseRun(seed: number): ScenarioResult {
  const random = createRandomSource(seed, RANDOM_STREAM_ID);
  const world = createWorld(defaultRun(seed, pickRandom(CLUSTER_SIZES, random)));
  advanceTo(world, WARM_UP_TIME);
  for (let i = 0; i < COMMAND_COUNT; i++) {
    tryCommand(world, randomCommand(world, random));
    advanceTo(world, world.now + SHORTEST_WAIT + random(LONGEST_WAIT - SHORTEST_WAIT));
  }
  repairAll(world);
  advanceTo(world, world.now + RECOVERY_TIME);
  return { run: world.run, end: { events: world.events, now: world.now }, story: [], markers: {}, failures: [] };
}

/** Picks a command that a user might try. `random(n)` returns a whole number from 0 to n, including n. */
function randomCommand(world: World, random: RandomSource): CommandCall {
  const leader = leaderOf(world);
  const randomServer = 1 + random(world.nodes.length - 1);
  const crashedServer = world.nodes.find(({ status }) => status === 'down')?.id;
  switch (pickWeighted({ crashLeader: 1, crashOrRestart: 1, partition: 1, heal: 1, timeout: 1, write: 5 }, random)) {
    case 'crashLeader':
      return ['crash', { server: leader || randomServer }];
    case 'crashOrRestart':
      return crashedServer === undefined ? ['crash', { server: randomServer }] : ['restart', { server: crashedServer }];
    case 'partition':
      return ['partition', { sides: randomSides(world, random) }];
    case 'heal':
      return ['healAll', {}];
    case 'timeout':
      return ['timeout', { server: randomServer }];
    case 'write':
      return ['write', { op: 'set', key: 'xyz'[random(2)]!, value: String(1 + random(8)), target: ANY_SERVER }];
  }
}

/** Splits the servers into a random minority and the rest. */
function randomSides({ nodes }: World, random: RandomSource): readonly (readonly ServerId[])[] {
  const ids = nodes.map(({ id }) => id);
  const offset = random(ids.length - 1);
  const rotatedIds = [...ids.slice(offset), ...ids.slice(0, offset)];
  const minoritySize = 1 + random(Math.floor(ids.length / 2) - 1);
  return [rotatedIds.slice(0, minoritySize), rotatedIds.slice(minoritySize)];
}

function repairAll(world: World): void {
  tryCommand(world, ['healAll', {}]);
  for (const { id } of world.nodes) tryCommand(world, ['restart', { server: id }]);
}

/** Runs a command, unless it would be rejected. */
function tryCommand(world: World, [name, args]: CommandCall): void {
  if (commandRejection(world, name, args) === null) executeCommand(world, name, args);
}

/** Returns the id of a running leader, or `NOBODY` if there is none. */
function leaderOf({ nodes }: World): ServerId {
  return nodes.find(({ status, server }) => status === 'up' && server.volatile.role.name === 'leader')?.id ?? NOBODY;
}
