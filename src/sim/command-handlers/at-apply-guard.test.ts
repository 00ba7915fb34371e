/**
 * With the option `configurationAtApply`, a configuration takes effect when it is applied. A guard rejects turning the option
 * on or off when that would be unsafe. These tests check the guard with random runs that have many membership changes,
 * deposed leaders and very late messages. Each step is a whole exchange of messages, which reaches these rare states
 * far sooner than random faults do.
 */
import { expect, test, vi } from 'vitest';
import type { Entry } from '#raft/core/log.ts';
import { sampledCaseCount } from '#dev/testing/cases.ts';
import { advanceTo, createWorld, defaultRun, executeCommand, messagesInFlight, type World } from '../index.ts';
import { createRandomSource, pickRandom, type RandomSource } from '../random-runs/random-source.ts';
import { SETTING_HANDLERS } from './settings.ts';

const isConfiguration = ({ payload }: Entry) => payload.kind === 'configuration';

function isSafe(seed: number): boolean {
  const random = createRandomSource(seed);
  const world = createWorld({ ...defaultRun(seed, 2 + random(2)), clock: 'manual' });
  const lateMessages = new Set<number>();
  for (let step = 0; step < 60; step++) {
    // Starts the servers that were just added.
    advanceTo(world, 0);
    takeStep(world, random, lateMessages);
    if (random(2) === 0)
      executeCommand(world, 'setOption', {
        option: 'configurationAtApply',
        state: world.options.configurationAtApply ? 'off' : 'on',
      });
    for (const message of lateMessages)
      if (random(5) === 0 && lateMessages.delete(message)) executeCommand(world, 'deliver', { message });
  }
  return world.violations.length === 0;
}

function takeStep(world: World, random: RandomSource, lateMessages: Set<number>): void {
  const ids = world.nodes.map(({ id }) => id);
  const leaders = world.nodes.filter(({ server }) => server.volatile.role.name === 'leader').map(({ id }) => id);
  const action = leaders.length === 0 ? 0 : random(7);
  const server = pickRandom(action < 2 ? ids : leaders, random);
  if (action === 2) {
    executeCommand(world, 'crash', { server });
    executeCommand(world, 'restart', { server });
  }
  if (action <= 2) executeCommand(world, 'timeout', { server });
  else if (action === 3 && ids.length < 6) executeCommand(world, 'addServer', { as: 'voter', leader: server });
  else if (action === 4) executeCommand(world, 'removeServer', { server: pickRandom(ids, random), leader: server });
  else executeCommand(world, 'heartbeat', { server });
  const absentServers = random(3) === 0 ? [] : ids.filter((id) => id !== server && random(2) === 0);
  exchange(world, random, absentServers, lateMessages);
  executeCommand(world, 'heartbeat', { server });
  exchange(world, random, absentServers, lateMessages);
}

/**
 * Delivers messages until none is left. Those to an absent server are lost. Some that carry a configuration entry stay
 * in flight and are added to `lateMessages`.
 */
function exchange(
  world: World,
  random: RandomSource,
  absentServers: readonly number[],
  lateMessages: Set<number>,
): void {
  for (let round = 0; round < 10; round++) {
    for (const { id, to, body } of messagesInFlight(world)) {
      if (lateMessages.has(id)) continue;
      const configurationEntryCount =
        body.type === 'AppendEntriesRequest' ? body.entries.filter(isConfiguration).length : 0;
      if (random(5) < 2 * configurationEntryCount) lateMessages.add(id);
      else executeCommand(world, absentServers.includes(to) ? 'drop' : 'deliver', { message: id });
    }
  }
}

const SEEDS_PER_TEST = 200;
const seedsFrom = (firstSeed: number) => Array.from({ length: SEEDS_PER_TEST }, (_, i) => firstSeed + i);

test.each(Array.from({ length: sampledCaseCount(2) }, (_, i) => 1 + i * SEEDS_PER_TEST))(
  'every accepted switch of configurationAtApply is safe (seeds from %i)',
  { tags: ['slow'] },
  (firstSeed) => expect(seedsFrom(firstSeed).filter((seed) => !isSafe(seed))).toEqual([]),
);

test.each([
  ['pending messages', 8230],
  ['deposed leaders', 3024],
])('stays safe in a run that would be unsafe if the guard ignored %s', (_, seed) => expect(isSafe(seed)).toBe(true));

test('these runs find a safety violation when every switch is accepted', () => {
  vi.spyOn(SETTING_HANDLERS.setOption, 'check').mockReturnValue(null);
  expect([1, 201, 401, 601, 801].flatMap(seedsFrom).some((seed) => !isSafe(seed))).toBe(true);
});
