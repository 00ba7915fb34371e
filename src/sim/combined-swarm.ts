/**
 * Random runs that use all features together: starting logs, busy clients, faults, options that are switched mid-run, and
 * membership changes that add several servers at once. Besides safety and linearizability, they check that every
 * membership change finishes or is aborted once the faults stop, and that a paused server does nothing.
 */
import { entriesFrom } from '../raft/log.ts';
import type { ServerId } from '../raft/types.ts';
import {
  type ClientsSwarmed,
  type ClientSwarmOptions,
  injectFault,
  mend,
  oneOf,
  readAtEveryLeader,
  resultOf,
  runWithClients,
  SAFE_WAYS,
} from './client-swarm.ts';
import type { WayId } from './clients/ways.ts';
import { plannedAt } from './commands/members.ts';
import {
  act,
  advanceTo,
  COMMANDS,
  createWorld,
  defaultRun,
  newestLeader,
  type Run,
  runDials,
  type World,
} from './index.ts';
import { OPTION_IDS, PRESETS } from './options.ts';
import { type PausedActivity, pausedActivityIn } from './paused-activity.ts';
import {
  actRandomly,
  awaitReplication,
  changeSomeMembers,
  createDice,
  type Dice,
  heal,
  type Missing,
  missingProgress,
  MOST_SERVERS,
  randomArgs,
  SECOND,
} from './swarm.ts';
import type { InitialServer } from './types.ts';

export interface CombinedResult extends ClientsSwarmed {
  /** The first event in which a paused server acted, or null if there is none. */
  readonly pausedActivity: PausedActivity | null;
}

export function combinedSwarm(seed: number, options: ClientSwarmOptions = {}): CombinedResult {
  const { steps = 60, reads = SAFE_WAYS, badClocks = false, on, watch } = options;
  const dice = createDice(seed);
  const ways = [oneOf(reads, dice), oneOf(reads, dice)];
  const run = runWithClients(seed, dice, ways, options);
  const world = createWorld(dice(2) === 0 ? run : { ...run, initial: randomStart(run, dice) });
  // Leases assume that no clock stops or jumps (LL-2).
  const breaksClocks = badClocks || !ways.includes('lease');
  for (let step = 0; step < steps; step++) {
    advanceTo(world, world.now + dice(1 << (10 + dice(9))));
    const action = dice(11);
    if (action < 2 && on === undefined) switchOption(world, dice, ways);
    else if (action === 2) changeSetting(world, dice);
    else if (action === 3) addSeveralServers(world, dice);
    else if (action === 4) changeSomeMembers(world, dice, breaksClocks);
    else if (action === 5) commandPausedServer(world, dice, breaksClocks);
    else injectFault(world, dice, ways, breaksClocks);
    readAtEveryLeader(world, dice, ways);
    watch?.(world);
  }
  const hangs = catchUpHangs(world, dice);
  const result = resultOf(world, hangs ? 'members' : recover(world, dice));
  return { ...result, pausedActivity: pausedActivityIn(result.run, result.events) };
}

/** Takes the disks of another short random run, so the starting state is always one that Raft can reach. */
function randomStart({ seed, options: { servers } }: Run, dice: Dice): readonly InitialServer[] {
  const run = defaultRun(seed, servers);
  const world = createWorld(
    { ...run, options: { ...run.options, dials: runDials({ writeRate: 10 }) } },
    { checks: false },
  );
  for (let step = dice(12); step >= 0; step--) {
    advanceTo(world, world.now + dice(400_000));
    actRandomly(world, oneOf(['partition', 'partition', 'timeout', 'healAll'], dice), dice);
  }
  return world.nodes.map(({ id, durable: { currentTerm, votedFor, log } }) => {
    return { id, currentTerm, votedFor, log: entriesFrom(log, 1, Infinity).map(({ term }) => term) };
  });
}

/** `sessions` stays as it is: without sessions, a retry that is already in flight may be executed twice. */
const SWITCHABLE = OPTION_IDS.filter((id) => id !== 'sessions');

function switchOption(world: World, dice: Dice, ways: readonly WayId[]): void {
  const action = dice(7);
  if (action === 0) act(world, 'setPreset', { preset: oneOf(PRESETS, dice).id });
  else if (action === 1) act(world, 'setReads', { way: oneOf(ways, dice) });
  else {
    const option = action === 2 ? 'membersAtApply' : oneOf(SWITCHABLE, dice);
    act(world, 'setOption', { option, state: world.options[option] === true ? 'off' : 'on' });
  }
}

/** Settings that neither leases nor sessions make assumptions about, each with its largest value. */
const SETTINGS = [
  ['jitter', 30_000],
  ['loss', 200],
  ['duplication', 200],
  ['diskLatency', 20_000],
  ['compactAfter', 10],
] as const;

function changeSetting(world: World, dice: Dice): void {
  const [dial, max] = oneOf(SETTINGS, dice);
  act(world, 'setDial', { dial, value: dice(1) * dice(max) });
}

/** Adds two or three voters in one change. Half of the time, one of them crashes before it hears from the leader. */
function addSeveralServers(world: World, dice: Dice, maxServers = MOST_SERVERS): void {
  const leader = newestLeader(world);
  const added = Array.from({ length: 2 + dice(1) }, (_, i) => world.nodes.length + 1 + i);
  if (leader === null || added.at(-1)! > maxServers) return;
  const { voters, learners } = plannedAt(world, leader.id);
  const kept = voters.filter(() => dice(4) > 0);
  const { refusal } = act(world, 'changeMembers', { voters: [...kept, ...added], learners });
  if (refusal === null && dice(1) === 0) act(world, 'crash', { server: oneOf(added, dice) });
}

/** Commands that could make a server act. The ones left out would wake the server, or break what clients rely on. */
const SERVER_COMMANDS = COMMANDS.filter(
  ({ id, subject }) =>
    (subject === 'server' || subject === 'members') && !['crash', 'restart', 'resume', 'drift'].includes(id),
);

/** Pauses a server, usually the leader, and issues a random command that is directed at it. */
function commandPausedServer(world: World, dice: Dice, breaksClocks: boolean): void {
  const { id: server } = (dice(3) > 0 ? newestLeader(world) : null) ?? oneOf(world.nodes, dice);
  act(world, breaksClocks && dice(1) === 0 ? 'pause' : 'stall', { server });
  const command = oneOf(SERVER_COMMANDS, dice);
  const args = randomArgs(world, command, dice);
  // A membership change either names its leader or, with 0, goes to the current one.
  act(world, command.id, 'leader' in args ? { ...args, leader: dice(1) * server } : { ...args, server });
  advanceTo(world, world.now + dice(100_000));
  if (dice(3) > 0) act(world, 'resume', { server });
}

/**
 * Stops the faults, keeps the clients writing, and adds servers of which one may be dead. A leader that stays in office
 * must finish or abort the catch-up phase.
 */
function catchUpHangs(world: World, dice: Dice): boolean {
  const { writeRate } = world.dials;
  heal(world, (name, args) => void act(world, name, args));
  act(world, 'setDial', { dial: 'writeRate', value: writeRate });
  advanceTo(world, world.now + SECOND);
  addSeveralServers(world, dice, MOST_SERVERS + 3);
  const before = catchUpOf(world);
  return before !== null && !awaitReplication(world, () => catchUpOf(world) !== before);
}

/** Identifies the catch-up phase that the leader is in, or null. Its rounds share one list of servers. */
function catchUpOf(world: World): readonly ServerId[] | null {
  const role = newestLeader(world)?.server.volatile.role;
  return role?.name === 'leader' && role.extras.catchUp?.isLevel === false ? role.extras.catchUp.servers : null;
}

function recover(world: World, dice: Dice): Missing {
  mend(world);
  act(world, 'setDial', { dial: 'writeRate', value: 0 });
  return missingProgress(world, dice, true);
}
