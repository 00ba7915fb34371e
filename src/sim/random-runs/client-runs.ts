/**
 * Random lives as clients see them: several write and read through every fault, and their history is checked. A life keeps
 * to what its ways of reading and retrying assume, so that the safe ones must pass.
 */
import { checkHistory, type LinearizabilityVerdict } from '../../linearizability/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { clientHistory } from '../clients/client-history.ts';
import type { SimOperation } from '../state/operation.ts';
import { type ReadModeId, READ_MODES } from '../settings/read-modes.ts';
import {
  advanceTo,
  type CommandName,
  createWorld,
  executeCommand,
  messagesInFlight,
  newestLeader,
  parseRun,
  type Run,
  toArray,
  toRunSettings,
  type World,
} from '../index.ts';
import { ACCURATE_CLOCK } from '../state/node.ts';
import { randomRun, type RandomRunResult, type RandomRunOptions } from './fault-runs.ts';
import { healAllFaults, type LivenessFailure, TIME_TO_ELECT } from './liveness.ts';
import { changeMembershipRandomly, executeWithRandomArgs } from './random-commands.ts';
import { createRandomSource, pickRandom, type RandomSource } from './random-source.ts';

/** What a client does about a write whose outcome is unknown: nothing, or it sends it again, with a session or without. */
export const RETRY_POLICIES = ['none', 'sessions', 'blind'] as const;
export type RetryPolicy = (typeof RETRY_POLICIES)[number];

export const SAFE_READ_MODES: readonly ReadModeId[] = READ_MODES.filter(({ isSafe }) => isSafe).map(({ id }) => id);

export interface ClientRunOptions extends RandomRunOptions {
  /** Each life mixes some of these; all safe ways unless said. */
  readonly reads?: readonly ReadModeId[];
  /** Without it each life draws one of the two that are safe. */
  readonly retrying?: RetryPolicy;
  /** Clocks drift, stop and jump even where there are leases. */
  readonly badClocks?: boolean;
}

export interface ClientRunResult extends RandomRunResult {
  readonly operations: readonly SimOperation[];
  readonly verdict: LinearizabilityVerdict;
}

export function simulateClientRun(seed: number, options: ClientRunOptions = {}): ClientRunResult {
  const { steps = 60, reads = SAFE_READ_MODES, badClocks = false, watch } = options;
  const dice = createRandomSource(seed);
  const ways = [pickRandom(reads, dice), pickRandom(reads, dice)];
  const world = createWorld(randomClientRun(seed, dice, ways, options));
  const breaksClocks = badClocks || !ways.includes('lease');
  const changesMembers = dice(3) === 0;
  for (let step = 0; step < steps; step++) {
    advanceTo(world, world.now + dice(1 << (12 + dice(7))));
    if (changesMembers && dice(5) === 0) changeMembershipRandomly(world, dice, breaksClocks);
    else injectFault(world, dice, ways, breaksClocks);
    readAtEveryLeader(world, dice, ways);
    watch?.(world);
  }
  healAllFaults(world, (name, args) => {
    executeCommand(world, name, args);
  });
  // Removed servers may go on disturbing (MC-12), and then no answer is promised.
  const missing = answersReads(world, ways) || changesMembers ? '' : 'read';
  return clientRunResult(world, missing);
}

/** One random fault that clients reading in these ways must tolerate. */
export function injectFault(
  world: World,
  dice: RandomSource,
  ways: readonly ReadModeId[],
  breaksClocks: boolean,
): void {
  if (dice(9) === 0) replaceLeader(world, dice, pickRandom(ways, dice), breaksClocks);
  else executeRandomFault(world, dice, breaksClocks ? [...FAULTS, ...CLOCK_FAULTS] : FAULTS);
}

/** Without these reads, clients would soon stop contacting a partitioned leader. */
export function readAtEveryLeader(world: World, dice: RandomSource, ways: readonly ReadModeId[]): void {
  for (const { id, server } of world.nodes) {
    if (server.volatile.role.name === 'leader')
      executeCommand(world, 'read', { key: 'xyz'[dice(2)]!, way: pickRandom(ways, dice), target: id });
  }
}

/** The result of a finished run, with the linearizability verdict for its clients' history. */
export function clientRunResult(world: World, missing: LivenessFailure): ClientRunResult {
  const { operations, recorded } = clientHistory(world);
  const { run, violations, events, now } = world;
  return { run, violations: toArray(violations), missing, events, now, operations, verdict: checkHistory(recorded) };
}

export function randomClientRun(
  seed: number,
  dice: RandomSource,
  ways: readonly ReadModeId[],
  wanted: ClientRunOptions,
): Run {
  const { servers, on, unsafe = [], retrying = dice(2) === 0 ? 'none' : 'sessions' } = wanted;
  const run = randomRun(seed, dice, servers, on);
  const dials = toRunSettings({
    ...run.options.dials,
    clients: 2 + dice(4),
    writeRate: 5 + dice(20),
    readRate: 5 + dice(40),
    clientTimeout: 50_000 + dice(300_000),
    retries: retrying === 'none' ? 0 : 1 + dice(4),
    mostSessions: 2 + dice(10),
  });
  const clients = { reads: ways[0]!, sessions: retrying === 'sessions', leases: ways.includes('lease') };
  const parsed = parseRun({ ...run, options: { ...run.options, ...clients, dials, unsafe } });
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed.run;
}

const FAULTS: readonly CommandName[] = [
  'crash',
  'stall',
  'partition',
  'cut',
  'cutOneWay',
  'flakyLink',
  'slowLink',
  'cutClient',
  'drop',
  'delay',
  'compact',
];
/** A lease assumes that none of these happens (LL-2). A timer that is made to run out is a clock that jumps. */
const CLOCK_FAULTS: readonly CommandName[] = ['drift', 'pause', 'timeout', 'silence'];

function executeRandomFault(world: World, dice: RandomSource, faults: readonly CommandName[]): void {
  const server = 1 + dice(world.nodes.length - 1);
  const leader = newestLeader(world)?.id ?? server;
  switch (dice(11)) {
    case 0:
    case 1:
      return healClientFaults(world);
    case 2:
      executeCommand(world, 'partition', { sides: [[leader]] });
      return;
    case 3:
      return crashAndRestart(world, server);
    case 4:
      executeCommand(world, 'transfer', { server: leader, to: server });
      return;
    case 5:
      // Within the drift that a lease allows for.
      executeCommand(world, 'drift', { server, rate: ACCURATE_CLOCK.rate + dice(world.dials.driftBound / 10) });
      return;
    case 6:
      return duplicateSome(world, dice);
    default:
      return executeWithRandomArgs(world, pickRandom(faults, dice), dice);
  }
}

/**
 * A rival stands for election while the others have just answered the leader. As soon as a new leader has answered a write,
 * the old one is asked for that key. Chance alone hardly fits all that into one lease.
 */
function replaceLeader(world: World, dice: RandomSource, way: ReadModeId, breaksClocks: boolean): void {
  healClientFaults(world);
  const old = newestLeader(world);
  const rival = pickRandom(world.nodes, dice);
  if (old === null || old === rival) return;
  // A rival that has missed a write cannot win.
  const { writeRate } = world.dials;
  executeCommand(world, 'setDial', { dial: 'writeRate', value: 0 });
  advanceTo(world, world.now + world.dials.electionTimeoutMin);
  executeCommand(world, 'cut', { a: old.id, b: rival.id });
  advanceUntil(world, () => rival.server.volatile.role.name !== 'follower');
  executeCommand(world, 'partition', { sides: [[old.id]] });
  if (breaksClocks) executeCommand(world, 'drift', { server: old.id, rate: 10 + dice(90) });
  if (dice(1) === 0)
    for (const node of world.nodes) if (node !== old && node !== rival) crashAndRestart(world, node.id);
  advanceUntil(world, () => (newestLeader(world) ?? old) !== old);
  const id = world.clients.nextOperation;
  executeCommand(world, 'write', { key: 'x', value: String(id), target: newestLeader(world)?.id ?? 0 });
  advanceUntil(world, () => world.clients.open.every((operation) => operation.id !== id));
  executeCommand(world, 'read', { key: 'x', way, target: old.id });
  executeCommand(world, 'setDial', { dial: 'writeRate', value: writeRate });
}

/** For one election timeout at most. */
function advanceUntil(world: World, holds: () => boolean): void {
  const end = world.now + world.dials.electionTimeoutMax;
  while (world.now < end && !holds()) advanceTo(world, end, 1);
}

function crashAndRestart(world: World, server: ServerId): void {
  executeCommand(world, 'crash', { server });
  executeCommand(world, 'restart', { server });
}

export function healClientFaults(world: World): void {
  executeCommand(world, 'healAll', {});
  for (const { id, status } of world.nodes)
    if (status !== 'up') executeCommand(world, status === 'down' ? 'restart' : 'resume', { server: id });
}

/** The copy of a client's request is as good as a retry, so it needs a session. */
function duplicateSome(world: World, dice: RandomSource): void {
  const flying = messagesInFlight(world).filter(
    ({ body }) => body.type !== 'ClientRequest' || world.options.sessions === true,
  );
  if (flying.length > 0) executeCommand(world, 'duplicate', { message: pickRandom(flying, dice).id });
}

/** Without a no-op a new leader's reads wait for a write (RI-1), so there is one. */
function answersReads(world: World, ways: readonly ReadModeId[]): boolean {
  advanceTo(world, world.now + TIME_TO_ELECT / 2);
  // Retries can leave hundreds of entries, which may be repaired and sent one at a time.
  for (let i = 0; i < 10 && world.clients.open.length > 0; i++) advanceTo(world, world.now + TIME_TO_ELECT);
  const first = world.clients.nextOperation;
  for (const way of ways) executeCommand(world, 'read', { key: 'n', way });
  executeCommand(world, 'write', { key: 'last', value: 'word' });
  advanceTo(world, world.now + TIME_TO_ELECT / 2);
  const answered = toArray(world.clients.closed).filter(
    ({ id, way, outcome }) => id >= first && way !== null && outcome === 'done',
  );
  return answered.length === ways.length;
}
