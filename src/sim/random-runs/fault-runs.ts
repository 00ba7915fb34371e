/**
 * Random lives of random clusters: every fault of the registry, then everything healed, and progress demanded. For tests
 * and the command line; no page needs it, so it is not behind the door.
 */
import { membersIn } from '../../raft/core/configuration.ts';
import type { MutantId } from '../../raft/mutants/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import {
  advanceTo,
  type CommandArgs,
  type CommandDefinition,
  commandDefinition,
  type CommandFunction,
  type CommandName,
  type CommandParam,
  COMMANDS,
  createWorld,
  DEFAULT_SETTINGS,
  defaultRun,
  executeCommand,
  findSetting,
  FIRST_CLIENT,
  messagesInFlight,
  type Micros,
  type OptionId,
  randomChoice,
  type Run,
  SETTINGS,
  toArray,
  toRunSettings,
  type Violation,
  type World,
} from '../index.ts';
import { findElectionDeadlock } from '../analysis/election-deadlock.ts';
import { currentConfiguration, newestLeader } from '../analysis/configuration.ts';
import { ACCURATE_CLOCK } from '../state/node.ts';
import { OPTION_IDS, protectsLeader, toRunOptions } from '../settings/options.ts';
import { drawRandom, scaleRandom } from '../util/random.ts';
import { SECOND } from '../util/time.ts';
import { requiredServers, hasDisruptiveServer, isMembershipSettled, dispensableServers } from './liveness.ts';
import { nodeOf } from '../state/world.ts';

export interface RandomRunResult {
  readonly run: Run;
  readonly violations: readonly Violation[];
  readonly missing: LivenessFailure;
  readonly events: number;
  /** Where it ended. */
  readonly now: Micros;
}

/**
 * What was demanded after healing and did not come; '' when everything came. stability: the leader did not stay; copies:
 * not every member within its reach has applied what is committed; members: a change of them has not come to its end;
 * read: one was not answered.
 */
export type LivenessFailure = '' | 'leader' | 'commit' | 'stability' | 'copies' | 'members' | 'read';

export interface RandomRunOptions {
  /** Faults and writes, one after the other. */
  readonly steps?: number;
  /** Without it a size of 1 to 7 is drawn. */
  readonly servers?: number;
  /** Rules that are off in the run. */
  readonly unsafe?: readonly MutantId[];
  /** What servers do beyond Figure 2, all else off; without it each life draws its own, and switches on the way. */
  readonly on?: readonly OptionId[];
  /** Called after every step; the world may be looked at. */
  readonly watch?: (world: World) => void;
}

/** Uniform integers from 0 to `max`, the same for the same seed. */
export type RandomSource = (max: number) => number;
export function createRandomSource(seed: number): RandomSource {
  let counter = 0;
  return (max) => scaleRandom(drawRandom(seed, 0xd1ce, counter++), max);
}

/** L1 allows twenty election timeouts. */
export const TIME_TO_ELECT = 20 * DEFAULT_SETTINGS.electionTimeoutMax;
const TIME_TO_COMMIT = 5 * SECOND;
/** Long enough to probe and then send a log of thousands of entries, one per round trip. */
const TIME_TO_REPLICATE = 120 * SECOND;
/** A broken rule can cause an endless flood of messages. */
const EVENTS_TO_REPLICATE = 200_000;

export function simulateFaultRun(
  seed: number,
  { steps = 60, servers, unsafe = [], on, watch }: RandomRunOptions = {},
): RandomRunResult {
  const dice = createRandomSource(seed);
  const run = randomRun(seed, dice, servers, on);
  const world = createWorld(unsafe.length === 0 ? run : { ...run, options: { ...run.options, unsafe } });
  const possible = on === undefined ? FAULTS : FAULTS.filter(({ id }) => id !== 'setOption' && id !== 'setReads');
  const changesMembers = dice(1) === 0;
  for (let step = 0; step < steps; step++) {
    advanceTo(world, world.now + dice(1 << dice(18)));
    if (changesMembers && dice(3) === 0) changeMembershipRandomly(world, dice);
    else randomAct(world, dice, possible);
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

/** Checks liveness after `heal`: a leader is elected, stays, commits a write and finishes every membership change. */
export function checkLiveness(world: World, dice: RandomSource, changesMembers: boolean): LivenessFailure {
  const members = changesMembers ? settle(world, dice) : world.nodes.map(({ id }) => id);
  const whole = partAgain(world, dice, members);
  advanceTo(world, world.now + TIME_TO_ELECT);
  if (changesMembers) endChanges(world);
  return hasDisruptiveServer(world) ? '' : progress(world, whole);
}

/**
 * MC-12: a server that was removed, and was not told, stands for election for ever. Where nothing keeps the members from
 * listening to it, it is shut down, as it would be by whoever removed it. Changes that are under way come to their end.
 * Returns the members.
 */
function settle(world: World, dice: RandomSource): readonly ServerId[] {
  const leavesOthers = protectsLeader(world.options) && dice(1) === 0;
  const partWithOthers = (): readonly ServerId[] => {
    const members = requiredServers(world);
    if (leavesOthers) return members;
    for (const { id, status } of world.nodes) {
      const belongs = members.includes(id);
      if (belongs !== (status === 'up')) executeCommand(world, belongs ? 'restart' : 'crash', { server: id });
    }
    return members;
  };
  partWithOthers();
  advanceTo(world, world.now + TIME_TO_ELECT);
  endChanges(world);
  return partWithOthers();
}

/**
 * Without a no-op a change that an earlier leader began waits for a write (CM-1). Until then those that it removes may lead,
 * one after the other (MC-10).
 */
function endChanges(world: World): void {
  for (let i = 0; i < world.nodes.length && !isMembershipSettled(world); i++) {
    executeCommand(world, 'write', { op: 'set', key: 'now', value: 'settled', target: newestLeader(world)?.id ?? 0 });
    advanceTo(world, world.now + TIME_TO_COMMIT);
  }
}

/**
 * What remains cut when progress is demanded. That a majority whose links are whole elects a leader, which stays and
 * commits, is promised
 * - of every combination of options when nothing is cut, PreVote or loyal voters without CheckQuorum among them: a
 *   leader that anybody misses hears all, and a server in a later term is answered (PV-7), so it is deposed once at most;
 * - of every combination as well when nothing gets in from those that are cut off;
 * - where some of that does get in, of PreVote with CheckQuorum alone: without the first, outsiders depose one leader
 *   after the other; without the second, a leader that hears too few keeps its voters from electing another (CQ-4).
 * Returns the members that are whole among themselves.
 */
function partAgain(world: World, dice: RandomSource, members: readonly ServerId[]): readonly ServerId[] {
  const first = dice(members.length - 1);
  const inTurn = members.map((_, i) => members[(first + i) % members.length]!);
  const outsiders = dispensableServers(world, members, inTurn.slice(0, dice((members.length - 1) >> 1)));
  const { preVote, checkQuorum } = world.options;
  const leaks = dice(1) === 0 && preVote === true && checkQuorum === true;
  if (outsiders.length === 0 || dice(1) === 0) return members;
  if (!leaks) executeCommand(world, 'partition', { sides: [outsiders] });
  for (const from of leaks ? members : []) {
    for (const to of members) {
      const crosses = from !== to && (outsiders.includes(from) || outsiders.includes(to));
      if (crosses && dice(1) === 0) executeCommand(world, 'cutOneWay', { from, to });
    }
  }
  return members.filter((id) => !outsiders.includes(id));
}

/** L1 to L3 and LR-3: somebody leads, stays, answers a write, and brings every server of `whole` level. */
function progress(world: World, whole: readonly ServerId[]): LivenessFailure {
  const leader = newestLeader(world);
  // The only accepted reason for having no leader is the documented deadlock of `membersAtApply`.
  if (leader === null) return findElectionDeadlock(world) === null ? 'leader' : '';
  const operation = world.clients.nextOperation;
  // Where nothing is cut, the client finds it by itself.
  const target = whole.length === world.nodes.length ? 0 : leader.id;
  executeCommand(world, 'write', { op: 'set', key: 'last', value: 'word', target });
  const { currentTerm } = leader.server.persistent;
  advanceTo(world, world.now + TIME_TO_COMMIT);
  const done = toArray(world.clients.closed).some(({ id, outcome }) => id === operation && outcome === 'done');
  if (!done) return 'commit';
  if (newestLeader(world) !== leader || leader.server.persistent.currentTerm !== currentTerm) return 'stability';
  if (!isMembershipSettled(world)) return 'members';
  // A leader outside `whole` may not reach every member.
  if (!whole.includes(leader.id)) return '';
  const reachable = membersIn(currentConfiguration(world)).filter((id) => whole.includes(id));
  const isUpToDate = (id: ServerId): boolean => nodeOf(world, id).machine.applied === leader.machine.applied;
  return awaitReplication(world, () => reachable.every(isUpToDate)) ? '' : 'copies';
}

/** Runs until `isDone` holds, and returns false if it still does not when the time or the events are used up. */
export function awaitReplication(world: World, isDone: () => boolean): boolean {
  const deadline = world.now + TIME_TO_REPLICATE;
  const lastEvent = world.events + EVENTS_TO_REPLICATE;
  while (world.now < deadline && world.events < lastEvent && !isDone()) advanceTo(world, world.now + SECOND);
  return isDone();
}

/**
 * Undoes everything that a fault can do; what is not broken is refused, which does no harm. Snapshots are none, and whoever
 * was away is to be brought level by them.
 */
export function healAllFaults(world: World, doNow: CommandFunction<void>): void {
  const turned = SETTINGS.filter(({ id }) => id !== 'compactAfter');
  // Twice, since the shortest timeout may not pass the longest one on the way.
  for (const { id } of [...turned, ...turned]) doNow('setDial', { dial: id, value: DEFAULT_SETTINGS[id] });
  // What the manual clock held sets out.
  doNow('setClock', { clock: 'auto' });
  doNow('healAll', {});
  for (const { id, status, clock } of world.nodes) {
    if (status === 'down') doNow('restart', { server: id });
    if (status === 'paused') doNow('resume', { server: id });
    if (clock.rate !== ACCURATE_CLOCK.rate) doNow('drift', { server: id, rate: ACCURATE_CLOCK.rate });
  }
  for (const { id, fate } of messagesInFlight(world)) if (fate === 'held') doNow('release', { message: id });
}

/** Under the manual clock most of what a life is made of never comes, so nobody keeps it in hand for long. */
export function maybeResumeClock(world: World, dice: RandomSource, doNow: CommandFunction<void>): void {
  if (!world.manual) return;
  for (let choices = dice(8); choices > 0; choices--) {
    const choice = randomChoice(world);
    if (choice !== null) doNow(choice.name, choice.args);
  }
  if (dice(2) === 0) doNow('setClock', { clock: 'auto' });
}

/** Each option by a throw of its own, so that all combinations occur. */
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

function randomAct(world: World, dice: RandomSource, possible: readonly CommandDefinition<CommandName>[]): void {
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

/** How large a cluster may grow by chance. */
export const MAX_RANDOM_SERVERS = 9;

/** Two leaders that do not hear of each other, and each removes the other: what MC-5 is there for. */
function removeEachOther(world: World, dice: RandomSource): void {
  const first = newestLeader(world)?.id;
  const second = 1 + dice(world.nodes.length - 1);
  if (first === undefined || first === second) return;
  executeCommand(world, 'partition', { sides: [[first]] });
  executeCommand(world, 'removeServer', { server: second, leader: first });
  executeCommand(world, 'timeout', { server: second });
  advanceTo(world, world.now + dice(100_000));
  executeCommand(world, 'removeServer', { server: first, leader: second });
  const sides = [[first], [second]];
  for (const { id } of world.nodes) if (id !== first && id !== second) sides[dice(1)]!.push(id);
  executeCommand(world, 'partition', { sides });
  for (let i = dice(2); i >= 0; i--) {
    advanceTo(world, world.now + dice(200_000));
    executeCommand(world, 'timeout', { server: first });
  }
}

/** Asked of whoever leads: also of a leader that is cut off and does not know that there is another. */
export function changeMembershipRandomly(world: World, dice: RandomSource, mayForceTimeouts = true): void {
  if (mayForceTimeouts && dice(7) === 0) return removeEachOther(world, dice);
  const name = MEMBERSHIP[dice(MEMBERSHIP.length - 1)]!;
  const args = randomArgs(world, commandDefinition(name), dice);
  const leading = world.nodes.filter(({ status, server }) => status === 'up' && server.volatile.role.name === 'leader');
  const leader = leading.length === 0 ? 0 : leading[dice(leading.length - 1)]!.id;
  executeCommand(world, name, { ...args, leader });
}

export function executeWithRandomArgs(world: World, name: CommandName, dice: RandomSource): void {
  executeCommand(world, name, randomArgs(world, commandDefinition(name), dice));
}

/**
 * A life in which rules are switched off is no life of Raft: that is for tests which know what follows. A preset does
 * nothing that its options do not do one by one.
 */
const SAFE = COMMANDS.filter(({ subject, id }) => subject !== 'rule' && id !== 'setPreset');
const MEMBERSHIP = ['addServer', 'removeServer', 'promote', 'demote', 'replaceServer', 'changeMembers'] as const;
const FAULTS = SAFE.filter(({ id }) => !MEMBERSHIP.some((name) => name === id));

export const randomCommand = (dice: RandomSource): CommandDefinition<CommandName> => SAFE[dice(SAFE.length - 1)]!;

/** Valid arguments of any command or condition, made from the declaration of its parameters. */
export function randomArgs(
  world: World,
  definition: Pick<CommandDefinition, 'id' | 'params'>,
  dice: RandomSource,
): CommandArgs {
  const args = Object.fromEntries(definition.params.map((param) => [param.name, randomValue(world, param, dice)]));
  if (args['client'] === FIRST_CLIENT) delete args['client'];
  if (definition.id === 'compact') {
    // Now and then more than has been applied.
    const applied = world.nodes[Number(args['server']) - 1]!.machine.applied;
    return { ...args, upTo: dice(applied + 1) };
  }
  if (definition.id === 'changeMembers') return { ...args, ...randomMembers(world, dice) };
  if (!('dial' in args)) return args;
  // The range of a dial is its own; extremes that let nothing happen for minutes are left to their tests.
  const dial = findSetting(String(args['dial']))!;
  const most = Math.min(dial.max, dial.min + 4 * Math.max(dial.default, dial.step));
  return { ...args, value: dial.min + dice(most - dial.min) };
}

/** Perhaps with a server that is to be started for it. */
function randomMembers({ nodes }: World, dice: RandomSource): CommandArgs {
  const known = nodes.map(({ id }) => id);
  const ids = dice(2) === 0 && nodes.length < MAX_RANDOM_SERVERS ? [...known, nodes.length + 1] : known;
  const places = ids.map((id) => ({ id, place: dice(5) }));
  const voters = places.filter(({ place }) => place > 1).map(({ id }) => id);
  const learners = places.filter(({ place }) => place === 1).map(({ id }) => id);
  return voters.length === 0 ? { voters: [known[0]!], learners: [] } : { voters, learners };
}

function randomValue(world: World, param: CommandParam, dice: RandomSource): CommandArgs[string] {
  const servers = world.nodes.length;
  switch (param.type) {
    case 'server':
      return 1 + dice(servers - 1);
    case 'target':
      return dice(servers);
    case 'client':
      return 1 + dice(2);
    case 'message': {
      const flying = messagesInFlight(world);
      return flying[dice(flying.length - 1)]?.id ?? 1 + dice(world.nextMessage);
    }
    case 'duration':
      return param.min + dice(Math.min(param.max, 300_000) - param.min);
    case 'integer':
      return param.min + dice(param.max - param.min);
    case 'choice':
      if (param.unsafe === true) return param.default;
      return param.choices[dice(param.choices.length - 1)]!;
    case 'text':
      return 'xyz'[dice(2)]!;
    case 'servers': {
      const some = world.nodes.flatMap(({ id }) => (dice(2) > 0 ? [id] : []));
      return some.length > 0 ? some : [1];
    }
    case 'sides': {
      const sides: number[][] = [[], [], []];
      for (let id = 1; id <= servers; id++) sides[dice(dice(2))]!.push(id);
      return sides.filter((side) => side.length > 0);
    }
  }
}
