/** Random runs with every kind of fault, followed by a liveness check. Only tests and the CLI use them. */
import type { MutantId } from '../../raft/mutants/index.ts';
import { newestLeader } from '../analysis/configuration.ts';
import {
  advanceTo,
  type CommandDefinition,
  type CommandName,
  createWorld,
  defaultRun,
  executeCommand,
  type Micros,
  type OptionId,
  type Run,
  toArray,
  toRunSettings,
  type Violation,
  type World,
} from '../index.ts';
import { OPTION_IDS, toRunOptions } from '../settings/options.ts';
import { checkLiveness, healAllFaults, type LivenessFailure } from './liveness.ts';
import {
  changeMembershipRandomly,
  executeWithRandomArgs,
  FAULT_RUN_COMMANDS,
  maybeResumeClock,
} from './random-commands.ts';
import { createRandomSource, type RandomSource } from './random-source.ts';

export interface RandomRunResult {
  readonly run: Run;
  readonly violations: readonly Violation[];
  readonly missing: LivenessFailure;
  readonly events: number;
  /** Where it ended. */
  readonly now: Micros;
}

export interface RandomRunOptions {
  /** Faults and writes, one after the other. */
  readonly steps?: number;
  /** Without it a size of 1 to 7 is drawn. */
  readonly servers?: number;
  /** Rules that are off in the run. */
  readonly unsafe?: readonly MutantId[];
  /** The options that are on. By default, each run draws its own and switches them as it goes. */
  readonly on?: readonly OptionId[];
  /** Called after every step; the world may be looked at. */
  readonly watch?: (world: World) => void;
}

export function simulateFaultRun(
  seed: number,
  { steps = 60, servers, unsafe = [], on, watch }: RandomRunOptions = {},
): RandomRunResult {
  const dice = createRandomSource(seed);
  const run = randomRun(seed, dice, servers, on);
  const world = createWorld(unsafe.length === 0 ? run : { ...run, options: { ...run.options, unsafe } });
  const possible =
    on === undefined
      ? FAULT_RUN_COMMANDS
      : FAULT_RUN_COMMANDS.filter(({ id }) => id !== 'setOption' && id !== 'setReads');
  const changesMembers = dice(1) === 0;
  for (let step = 0; step < steps; step++) {
    advanceTo(world, world.now + dice(1 << dice(18)));
    if (changesMembers && dice(3) === 0) changeMembershipRandomly(world, dice);
    else executeRandomStep(world, dice, possible);
    maybeResumeClock(world, dice, (name, args) => {
      executeCommand(world, name, args);
    });
    watch?.(world);
  }
  healAllFaults(world, (name, args) => {
    executeCommand(world, name, args);
  });
  const missing = checkLiveness(world, dice, changesMembers);
  return { run: world.run, violations: toArray(world.violations), missing, events: world.events, now: world.now };
}

/** Draws each option independently, so that all combinations occur. */
const randomOptions = (dice: RandomSource): readonly OptionId[] =>
  OPTION_IDS.filter((id) => dice(id === 'noop' ? 3 : 1) > 0);

export function randomRun(seed: number, dice: RandomSource, servers = 1 + dice(6), on = randomOptions(dice)): Run {
  const run = defaultRun(seed, servers);
  const dials = toRunSettings({
    jitter: dice(1) * dice(30_000),
    loss: dice(2) === 0 ? dice(200) : 0,
    duplication: dice(2) === 0 ? dice(200) : 0,
    diskLatency: dice(1) * dice(20_000),
    writeRate: dice(3) === 0 ? dice(50) : 0,
    compactAfter: dice(1) * dice(10),
  });
  return {
    ...run,
    options: { ...run.options, ...toRunOptions(on), maxEntries: 1 + dice(9), snapshotParts: 1 + dice(3), dials },
  };
}

function executeRandomStep(
  world: World,
  dice: RandomSource,
  possible: readonly CommandDefinition<CommandName>[],
): void {
  const server = 1 + dice(world.nodes.length - 1);
  // Half of what happens is work, or there would be nothing to lose; elections need a little help.
  switch (dice(11)) {
    case 0:
    case 1:
    case 2:
      return executeWithRandomArgs(world, 'write', dice);
    case 3:
    case 4:
      return executeWithRandomArgs(world, 'timeout', dice);
    case 5:
      // So short a crash that what was said before meets what is said after.
      executeCommand(world, 'crash', { server });
      executeCommand(world, 'restart', { server });
      return;
    case 6: {
      // More than fits into one message, at a leader that may be one no more.
      const target = dice(1) * server;
      for (let i = dice(12); i >= 0; i--)
        executeCommand(world, 'write', { op: 'set', key: 'k', value: String(i), target });
      return;
    }
    case 7:
      return executeWithRandomArgs(world, 'compact', dice);
    case 8:
      executeCommand(world, 'transfer', { server: newestLeader(world)?.id ?? server, to: server });
      return;
    default:
      return executeWithRandomArgs(world, possible[dice(possible.length - 1)]!.id, dice);
  }
}
