import { describe, expect, test } from 'vitest';
import { MUTANT_IDS, type MutantId } from '../../raft/mutants/index.ts';
import {
  type CommandName,
  COMMANDS,
  createWorld,
  defaultRun,
  executeCommand,
  type InitialServer,
  type Run,
  takeEvent,
  toArray,
  type World,
} from '../index.ts';
import { cases } from '../../dev/testing/cases.ts';
import { randomArgs, randomCommand } from '../random-runs/random-commands.ts';
import { createRandomSource, type RandomSource } from '../random-runs/random-source.ts';
import { OPTION_IDS, toRunOptions } from '../settings/options.ts';
import { createSafetyOracle, logsMatch } from '../testing/safety-oracle.ts';

/** Logs such as Raft can bring about: each begins like one before it, and goes on in a term of its own. */
function someLogs(dice: RandomSource, servers: number): InitialServer[] {
  const logs: number[][] = [[]];
  for (let id = 1; id <= servers; id++) {
    const other = logs[dice(logs.length - 1)]!;
    logs.push([...other.slice(0, dice(other.length)), ...new Array<number>(dice(3)).fill(id)]);
  }
  return logs.slice(1).map((log, i) => ({ id: i + 1, currentTerm: servers, votedFor: 0, log }));
}

/** Half of what is done. */
const USUAL = ['write', 'write', 'timeout', 'timeout', 'compact', 'transfer'];
/** The same where the members change. */
const CHANGING = [
  'addServer',
  'removeServer',
  'promote',
  'demote',
  'replaceServer',
  'changeMembers',
  'write',
  'timeout',
];

/**
 * Events of a random life, each shown to the oracle; what the two say must be the same after every one of them.
 * `rivals`: two of three servers campaign in one term, and then nothing is done but writing, perhaps to two leaders.
 */
function compare(
  seed: number,
  unsafe: readonly MutantId[],
  steps: number,
  { rivals = false, usual = USUAL }: { readonly rivals?: boolean; readonly usual?: readonly string[] } = {},
): World {
  const dice = createRandomSource(seed);
  const run: Run = defaultRun(seed, rivals ? 3 : 1 + dice(4));
  const dials = {
    ...run.options.dials,
    loss: dice(1) * dice(100),
    duplication: dice(1) * dice(100),
    diskLatency: dice(1) * dice(20_000),
    writeRate: dice(1) * dice(40),
    compactAfter: dice(1) * dice(6),
  };
  const switches = toRunOptions(OPTION_IDS.filter(() => dice(1) === 0));
  const options = { ...run.options, ...switches, maxEntries: 1 + dice(3), dials };
  const initial = dice(1) === 0 && !rivals ? [] : someLogs(dice, run.options.servers);
  const world = createWorld({ ...run, options: { ...options, unsafe }, initial });
  const oracle = createSafetyOracle(world);
  // Where Log Matching has fallen, index and term no longer name an entry, and "committed" has no clear meaning.
  const fallen = () => oracle.violations.some((violation) => violation.includes('logMatching'));
  const look = () => {
    const found = toArray(world.violations).map(
      ({ check, event, index, term, servers }) => `${event} ${check} ${index} ${term} ${servers.join()}`,
    );
    expect(found.sort()).toEqual(oracle.violations.slice(0, 200).sort());
    if (fallen()) return;
    const ledger = toArray(world.ghost!.ledger).map(({ entry, committedIn, claimed }) => ({
      entry,
      committedIn,
      claimed,
    }));
    expect(ledger).toEqual(oracle.ledger);
  };
  if (rivals) {
    while (world.events < world.nodes.length) oracle.observe(takeEvent(world)!);
    for (const server of [1, 2]) oracle.observe(executeCommand(world, 'timeout', { server }));
  }
  for (let step = 0; step < steps && !fallen(); step++) {
    if (dice(7) === 0) {
      const name = rivals ? 'write' : (usual[dice(2 * usual.length - 1)] ?? randomCommand(dice).id);
      const definition = COMMANDS.find(({ id }) => id === name)!;
      const args = randomArgs(world, definition, dice);
      oracle.observe(
        executeCommand<CommandName>(
          world,
          definition.id,
          'leader' in args && dice(3) > 0 ? { ...args, leader: 0 } : args,
        ),
      );
    } else {
      const event = takeEvent(world);
      if (event !== null) oracle.observe(event);
    }
    look();
  }
  return world;
}

describe('the checks say what the oracle says, after every event', { tags: ['slow'] }, () => {
  test.each(Array.from({ length: cases(12) }, (_, i) => i + 1))(
    'seed %i, Raft as published: nothing is broken',
    { timeout: 60_000 },
    (seed) => {
      const world = compare(seed, [], 400);
      expect(toArray(world.violations)).toEqual([]);
      for (const a of world.nodes)
        for (const b of world.nodes) expect(logsMatch(a.server.persistent.log, b.server.persistent.log)).toBe(true);
    },
  );

  test.each(MUTANT_IDS)('%s', { timeout: 60_000 }, (off) => {
    for (let seed = 1; seed <= cases(3); seed++) compare(seed, [off], 300);
  });

  test.each([
    [],
    ['switchesDirectly'],
    ['countsUnion'],
    ['newMembersDecide'],
    ['changesAgainAtOnce'],
    ['changesBeforeCommit'],
    ['countsRemovedLeader'],
  ] as const satisfies readonly MutantId[][])('members that change, %s', { timeout: 60_000 }, (...unsafe) => {
    let changes = 0;
    for (let seed = 1; seed <= cases(20); seed++) {
      const world = compare(seed, unsafe, 600, { usual: CHANGING });
      changes += toArray(world.ghost!.ledger).filter(({ entry }) => entry.payload.kind === 'configuration').length;
      if (unsafe.length === 0) expect(toArray(world.violations)).toEqual([]);
    }
    expect(changes).toBeGreaterThan(20);
  });

  /** Lives without a plan hardly ever come to this: two leaders of one term that both write, behind logs of two lengths. */
  test.each(['forgetsTerm', 'votesTwice', 'halfIsEnough'] as const)('rivals, %s', { timeout: 60_000 }, (off) => {
    for (let seed = 1; seed <= cases(30); seed++) compare(seed, [off], 150, { rivals: true });
  });
});
