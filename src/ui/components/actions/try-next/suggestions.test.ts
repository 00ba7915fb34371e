import { describe, expect, test } from 'vitest';
import { HAS_ALL_DEFAULT_SEEDS, seedsFor } from '#dev/testing/cases.ts';
import { pageViewOf } from '#frame/page-view.ts';
import { configurationOf } from '#raft/core/configuration.ts';
import { type Entry, entryAt, lastIndex, lastTerm } from '#raft/core/log.ts';
import { isMajority } from '#raft/core/quorum.ts';
import { DISABLED_RULE_IDS } from '#raft/disabled-rules/index.ts';
import { isOnMajority } from '#sim/analysis/commitment.ts';
import { connectedLeaders, connectivityOf } from '#sim/analysis/connectivity.ts';
import { reachabilityOf } from '#sim/analysis/reachability.ts';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  forkWorld,
  nextEventTime,
  nodeOf,
  processNextEvent,
  type Run,
  type SimNode,
  type TypedCommand,
  type World,
} from '#sim/index.ts';
import { simulateCombinedRun } from '#sim/random-runs/combined-runs.ts';
import { simulateFaultRun } from '#sim/random-runs/fault-runs.ts';
import { createRandomSource, pickRandom } from '#sim/random-runs/random-source.ts';
import { isCut } from '#sim/state/world.ts';
import { MS, SECOND } from '#sim/util/time.ts';
import { type Suggestion, type SuggestionId, suggestionsFor, type TableSuggestion } from './suggestions.ts';

/** `run` has later commands too if the user has gone back in time. */
const suggestionsIn = (world: World, run: Run = world.run, page = {}): readonly TableSuggestion[] =>
  suggestionsFor({ ...pageViewOf(world, 10), eventCount: world.events, run, hasOpenedShare: false, ...page });
const labelsIn = (world: World, run?: Run): string[] => suggestionsIn(world, run).map(({ label }) => label);

function execute(world: World, action: Suggestion['action']): void {
  if (typeof action !== 'string') expect(executeCommand(world, action.name, action.args).rejection).toBeNull();
}

function clusterAtStart(): World {
  const world = createWorld(defaultRun(1));
  advanceTo(world, 0);
  return world;
}

/** Five servers with the leader S1. The cluster has a second to settle after each command. */
function clusterAfter(...commands: readonly TypedCommand[]): World {
  const world = createWorld(defaultRun(1));
  advanceTo(world, SECOND);
  for (const command of commands) {
    execute(world, command);
    advanceTo(world, world.now + SECOND);
  }
  return world;
}

const crash = (server: number): TypedCommand => ({ name: 'crash', args: { server } });
const restart = (server: number): TypedCommand => ({ name: 'restart', args: { server } });
const isolate = (server: number): TypedCommand => ({ name: 'partition', args: { sides: [[server]] } });
const WRITE: TypedCommand = { name: 'write', args: { target: 1, value: '1' } };
const READ: TypedCommand = { name: 'read', args: { target: 1 } };
const HEAL: TypedCommand = { name: 'healAll', args: {} };

describe('the suggestions', () => {
  test.each<[string, TypedCommand[], string[]]>([
    ['a healthy leader', [], ['Crash the leader', 'Isolate the leader']],
    ['a server that is down', [crash(2)], ['Write while S2 is down', 'Restart S2', 'Crash the leader']],
    ['a write without it', [crash(2), WRITE], ['Restart S2', 'Crash the leader', 'Isolate the leader']],
    ['a write before its crash', [WRITE, crash(2)], ['Write while S2 is down', 'Restart S2', 'Crash the leader']],
    ['two servers that are down', [crash(2), WRITE, crash(3)], ['Restart S2', 'Crash S4 too', 'Crash the leader']],
    ['a restart', [crash(2), restart(2)], ['Share this run', 'Crash the leader', 'Isolate the leader']],
    ['an isolated follower', [isolate(2)], ['Write while S2 is isolated', 'Heal the network', 'Crash the leader']],
    [
      'a write at an isolated leader',
      [isolate(1), WRITE],
      ['Read x from S1, which has no majority', 'Heal the network', expect.stringMatching(/^Crash the leader S[2-5]$/)],
    ],
    [
      'a write and a read at an isolated leader',
      [isolate(1), WRITE, READ],
      [
        'Heal the network',
        expect.stringMatching(/^Crash the leader S[2-5]$/),
        expect.stringMatching(/^Isolate the leader S/),
      ],
    ],
    [
      'a restart with data',
      [WRITE, crash(2), restart(2)],
      ['Read x from the leader', 'Crash the leader', 'Isolate the leader'],
    ],
    [
      'a read before the restart',
      [WRITE, READ, crash(2), restart(2)],
      ['Read x from the leader', 'Crash the leader', 'Isolate the leader'],
    ],
    [
      'a read after it',
      [WRITE, crash(2), restart(2), READ],
      ['Share this run', 'Crash the leader', 'Isolate the leader'],
    ],
    [
      'no majority',
      [crash(2), crash(3), crash(4)],
      ['Write to S1, which can’t commit', 'Read x from S1, which has no majority', 'Restart S2'],
    ],
    [
      'a leader that only loses the replies',
      [2, 3, 4].map((from) => ({ name: 'cutOneWay', args: { from, to: 1 } })),
      ['Heal the network', 'Share this run'],
    ],
    ['a healed network', [isolate(1), HEAL], ['Crash the leader', 'Isolate the leader', 'Share this run']],
  ])('for %s', (_, commands, labels) => expect(labelsIn(clusterAfter(...commands)).slice(0, 3)).toEqual(labels));

  test('wait until the servers have started', () => expect(labelsIn(createWorld(defaultRun(1)))).toEqual([]));

  test('ignore the commands that are still to come', () => {
    const { run } = clusterAfter({ name: 'heartbeat', args: { server: 1 } }, crash(2), {
      name: 'restart',
      args: { server: 2 },
    });
    expect(labelsIn(clusterAfter(), run)).toEqual(['Crash the leader', 'Isolate the leader']);
  });

  test('count what the user has done by hand, and forget what Undo has taken back', () => {
    const commands = [crash(2), restart(2), isolate(3), HEAL];
    const firstAfter = (count: number): string => {
      const world = clusterAfter(...commands.slice(0, count));
      return suggestionsIn(world, world.run, { hasOpenedShare: true })[0]!.id;
    };
    expect([2, 3, 4].map(firstAfter)).toEqual(['isolateFollower', 'writeWhileIsolated', 'loseMajority']);
  });

  const link = (name: 'cut' | 'healLink', b: number): TypedCommand => ({ name, args: { a: 2, b } });
  test.each<[string, TypedCommand[], boolean]>([
    ['a link was cut and healed', [link('cut', 3), link('healLink', 3)], false],
    ['one link is cut', [link('cut', 3)], false],
    ['an isolated server has a link again', [isolate(2), link('healLink', 3)], false],
    ['it can send again', [isolate(2), { name: 'healOneWay', args: { from: 2, to: 3 } }], false],
    [
      'another partition has replaced the isolation',
      [isolate(2), { name: 'partition', args: { sides: [[2, 3]] } }],
      false,
    ],
    ['cuts have isolated a server', [1, 3, 4, 5].map((b) => link('cut', b)), true],
    ['a partition has isolated a server', [isolate(2)], true],
  ])('count a write only if a server is isolated: %s', (_, faults, counts) => {
    const labels = labelsIn(clusterAfter(...faults, WRITE, isolate(4)));
    expect(labels.includes('Write while S4 is isolated')).toBe(!counts);
  });

  test('don’t wait for the retries of a read that has no majority', () => {
    const world = clusterAfter(crash(2), crash(3), crash(4), WRITE);
    execute(world, READ);
    advanceTo(world, world.now + 50 * MS);
    while (world.clients.pendingOperations.some(({ retries }) => retries < 2)) {
      processNextEvent(world);
      expect(suggestionsIn(world, world.run, { playing: true })[0]!.id).toBe('restart');
    }
  });

  test('don’t promise the loss of the majority while a rule is off', () => {
    const world = clusterAfter(crash(2), restart(2), isolate(3), HEAL);
    const firstWith = (disabledRules: string[]) =>
      suggestionsIn(world, world.run, { hasOpenedShare: true, disabledRules })[0]!.id;
    expect([firstWith([]), firstWith(['halfIsEnough'])]).toEqual(['loseMajority', 'onward']);
  });

  test.each<[string, TypedCommand[], TypedCommand, string]>([
    ['an election', [], crash(1), 'restart'],
    ['a commit', [crash(2)], WRITE, 'restart'],
    ['a catch-up', [crash(2), WRITE], restart(2), 'readAfterRestart'],
    ['a replay', [WRITE, crash(2)], restart(2), 'readAfterRestart'],
    ['a read', [WRITE], READ, 'crashLeader'],
    ['the timeout of an isolated server', [], isolate(2), 'heal'],
    ['the return of a higher term', [isolate(2), WRITE], HEAL, 'share'],
  ])('wait for %s while the run plays, and still offer the rest', (_, earlier, command, other) => {
    const world = clusterAfter(...earlier);
    const idsIn = (playing: boolean) => suggestionsIn(world, world.run, { playing }).map(({ id }) => id);
    execute(world, command);
    advanceTo(world, world.now + MS);
    expect(idsIn(true)).toEqual(['watch', ...idsIn(false)]);
    expect(idsIn(false)).toContain(other);
    advanceTo(world, world.now + SECOND);
    expect(idsIn(true)).not.toContain('watch');
  });
});

const MAX_ACTIONS = 40;

/** Chooses the first suggestion as soon as it is offered, up to the way onward. */
function walk(world: World): readonly string[] {
  const ids: string[] = [];
  const end = world.now + 30 * SECOND;
  while (ids.at(-1) !== 'onward' && ids.length < MAX_ACTIONS && world.now < end) {
    const page = { playing: world.now > 0, hasOpenedShare: ids.some((id) => id.startsWith('share')) };
    const [first] = suggestionsIn(world, world.run, page);
    if (first && first.id !== 'watch') {
      ids.push(first.id);
      execute(world, first.action);
    }
    advanceTo(world, world.now + 10 * MS);
  }
  return ids;
}

describe('always choosing the first suggestion', () => {
  const create = (seed: number, servers: number, options = {}): World => {
    const run = defaultRun(seed, servers);
    const world = createWorld({ ...run, options: { ...run.options, ...options } });
    advanceTo(world, SECOND);
    return world;
  };

  test.each([3, 5, 7])('goes through each experiment once with %i servers, and ends at Break it', (servers) => {
    const majority = (servers + 1) / 2;
    for (const seed of [1, 2, 3, 4]) {
      const world = create(seed, servers, { preVote: seed === 4 });
      expect(walk(world)).toEqual([
        ...['crashLeader', 'writeWhileDown', 'restart', 'readAfterRestart', 'shareRecovery'],
        ...['isolateFollower', 'writeWhileIsolated', 'heal'],
        ...[...Array(majority).fill('loseMajority'), 'write', 'read', ...Array(majority).fill('restart')],
        'onward',
      ]);
      const atEnd = suggestionsIn(world, world.run, { hasOpenedShare: true }).map(({ id }) => id);
      expect(atEnd).toEqual(['onward', 'crashLeader', 'isolateLeader']);
    }
  });

  test.each<[string, () => World]>([
    ['a run that is paused at its start', clusterAtStart],
    ['an isolated leader', () => clusterAfter(isolate(1))],
    [
      'a server that cuts have isolated',
      () => clusterAfter(...[1, 3, 4, 5].map((b): TypedCommand => ({ name: 'cut', args: { a: 2, b } }))),
    ],
    [
      'a paused server',
      () => clusterAfter(crash(2), restart(2), isolate(2), HEAL, { name: 'pause', args: { server: 5 } }),
    ],
    [
      'half of the servers, if that is enough',
      () => {
        const world = create(1, 4, { disabledRules: ['halfIsEnough'] });
        for (const { id } of world.nodes.filter((node) => !isLeader(node)).slice(0, 2)) execute(world, crash(id));
        return world;
      },
    ],
    ['two servers', () => create(1, 2)],
    ['four servers', () => create(1, 4)],
    ['CheckQuorum', () => create(1, 5, { checkQuorum: true })],
    ['a leader that needs everyone', () => create(1, 5, { disabledRules: ['needsEveryone'] })],
  ])('ends at Break it for %s too', (_, start) => expect(walk(start()).at(-1)).toBe('onward'));
});

interface Trial {
  readonly label: string;
  readonly run: Run;
  readonly before: World;
  /** The world right after the suggestion's command. */
  readonly after: World;
}

const isLeader = ({ status, server }: SimNode): boolean => status !== 'down' && server.volatile.role.name === 'leader';

/** Returns the server that a label names, or else the only leader. */
function subjectOf({ label, before }: Trial): number {
  const named = /S(\d+)/.exec(label)?.[1];
  if (named !== undefined) return Number(named);
  const leaders = before.nodes.filter(isLeader);
  expect(leaders).toHaveLength(1);
  return leaders[0]!.id;
}

function expectStatusChange(trial: Trial, from: SimNode['status'], to: SimNode['status']): void {
  expect([trial.before, trial.after].map((world) => nodeOf(world, subjectOf(trial)).status)).toEqual([from, to]);
}

const expectIsolated = (world: World, id: number): void =>
  expect(world.nodes.filter((peer) => !isCut(world, id, peer.id) || !isCut(world, peer.id, id))).toEqual([
    nodeOf(world, id),
  ]);

/** A removed server may reach a majority of its outdated configuration, but those voters have newer logs (§5.4.1). */
function hasMajorityOfVotes(world: World, { id, status, server }: SimNode): boolean {
  const { responding } = reachabilityOf(connectivityOf(world), id);
  function wouldVote(voter: number): boolean {
    const [own, other] = [server.persistent.log, nodeOf(world, voter).server.persistent.log];
    return responding.includes(voter) && (lastTerm(own) - lastTerm(other) || lastIndex(own) - lastIndex(other)) >= 0;
  }
  return status === 'up' && isMajority(configurationOf(server, world.options), wouldVote);
}

const expectSomethingToTell = ({ run }: Trial): void => expect(run.commands).not.toEqual([]);

let acceptedWriteCount = 0;

/** Lets the cluster run, and checks after every event that the leader hasn't committed the write. */
function expectNoCommit(trial: Trial): void {
  const { before, after: world } = trial;
  const id = subjectOf(trial);
  expect(isLeader(nodeOf(before, id))).toBe(true);
  const { currentTerm, log } = nodeOf(before, id).server.persistent;
  const firstNewIndex = lastIndex(log) + 1;
  executeCommand(world, 'setClock', { clock: 'auto' });
  let entry: Entry | undefined;
  let isCommitted = false;
  for (const end = world.now + 400 * MS; nextEventTime(world) <= end;) {
    processNextEvent(world);
    const node = nodeOf(world, id);
    if (!isLeader(node)) continue;
    entry ??= entryAt(node.server.persistent.log, firstNewIndex);
    // A later leader may pass the entry on.
    const isLatestTerm = world.nodes.every(({ server }) => server.persistent.currentTerm <= currentTerm);
    isCommitted ||=
      node.server.volatile.commitIndex >= firstNewIndex || (!!entry && isLatestTerm && isOnMajority(world, entry));
  }
  expect(isCommitted).toBe(false);
  if (entry) acceptedWriteCount++;
}

/** What each label claims, in the simulator's terms. */
const CLAIMS: Readonly<Record<SuggestionId, (trial: Trial) => void>> = {
  watch: ({ run }) => expect(run.commands).not.toEqual([]),
  write: expectNoCommit,
  read(trial) {
    expect(isLeader(nodeOf(trial.before, subjectOf(trial)))).toBe(true);
    expect(connectedLeaders(trial.before)).not.toContain(subjectOf(trial));
  },
  readAfterRestart({ before, after }) {
    const { id, target } = after.clients.pendingOperations.at(-1)!;
    expect(id).toBe(before.clients.nextOperationId);
    expect(connectedLeaders(before)).toContain(target);
    expect(after.clients.pendingOperations.at(-1)!.command).toMatchObject({ op: 'get', key: 'x' });
  },
  writeWhileDown: (trial) => expect(nodeOf(trial.before, subjectOf(trial)).status).toBe('down'),
  writeWhileIsolated: (trial) => expectIsolated(trial.before, subjectOf(trial)),
  isolateFollower(trial) {
    expect(nodeOf(trial.before, subjectOf(trial)).server.volatile.role.name).toBe('follower');
    expectIsolated(trial.after, subjectOf(trial));
  },
  loseMajority(trial) {
    const { label, before, after } = trial;
    expectStatusChange(trial, 'up', 'down');
    expect(nodeOf(before, subjectOf(trial)).server.volatile.role.name).toBe('follower');
    expect(before.nodes.some(({ status }) => status === 'down')).toBe(label.includes(' too'));
    expect(after.nodes.some((node) => hasMajorityOfVotes(after, node))).toBe(!label.endsWith('leaving no majority'));
  },
  onward: ({ before }) => expect(connectedLeaders(before)).not.toEqual([]),
  restart: (trial) => expectStatusChange(trial, 'down', 'up'),
  resume: (trial) => expectStatusChange(trial, 'paused', 'up'),
  heal: ({ after }) => expect(executeCommand(after, 'healAll', {}).rejection).toMatchObject({ reason: 'nothingIsCut' }),
  crashToo(trial) {
    expectStatusChange(trial, 'up', 'down');
    expect(trial.before.nodes.map(({ status }) => status)).toContain('down');
    expect(connectedLeaders(trial.before)).not.toEqual([]);
    expect(connectedLeaders(trial.after)).toEqual([]);
  },
  crashLeader(trial) {
    expect(connectedLeaders(trial.before)).toContain(subjectOf(trial));
    expectStatusChange(trial, 'up', 'down');
  },
  isolateLeader(trial) {
    const { before, after } = trial;
    const leader = subjectOf(trial);
    expect(connectedLeaders(before)).toContain(leader);
    const links = after.nodes.flatMap((from) =>
      after.nodes.flatMap((to) => (from === to ? [] : [[from.id, to.id] as const])),
    );
    expect(links.filter((link) => isCut(after, ...link))).toEqual(
      links.filter((link) => link.includes(leader) || isCut(before, ...link)),
    );
  },
  timeOut: (trial) => expect(nodeOf(trial.after, subjectOf(trial)).server.volatile.role.name).not.toBe('follower'),
  shareRecovery: expectSomethingToTell,
  share: expectSomethingToTell,
};

/** In this run, a removed server reaches a majority of its outdated configuration. */
const REMOVED_SERVER_SEED = 963;

test('in random states, every suggestion is accepted and its label is true', { tags: ['slow'] }, () => {
  const reached = new Set<string>();
  function check(before: World, run: Run, place: string, page = {}): readonly TableSuggestion[] {
    const suggestions = suggestionsIn(before, run, page);
    for (const { id, label, action } of suggestions) {
      reached.add(id);
      const after = forkWorld(before);
      try {
        execute(after, action);
        CLAIMS[id]({ label, run, before, after });
      } catch (cause) {
        throw new Error(`${place}, at ${before.now}: “${label}”`, { cause });
      }
    }
    return suggestions;
  }

  // Each rule is off in some runs. The other runs change the membership and the options more often.
  for (const seed of [...seedsFor(3 * DISABLED_RULE_IDS.length), REMOVED_SERVER_SEED]) {
    const states: World[] = [];
    const options = { steps: 12, onStep: (world: World) => void states.push(forkWorld(world)) };
    const extraDisabledRules = [DISABLED_RULE_IDS[Math.floor(seed / 3) % DISABLED_RULE_IDS.length]!];
    const { run } =
      seed % 3 === 0
        ? simulateCombinedRun(seed, options)
        : simulateFaultRun(seed, { ...options, extraDisabledRules, checksLiveness: false });
    for (const world of states) check(world, run, `seed ${seed}`);

    // Random faults rarely leave a bare majority, but the suggestions themselves do.
    const random = createRandomSource(seed);
    const world = pickRandom(states, random);
    const walked = walk(forkWorld(world));
    expect(walked.length, `seed ${seed}: ${walked}`).toBeLessThan(MAX_ACTIONS);
    for (let step = 0; step < 20; step++) {
      const page = { playing: step % 4 === 3, hasOpenedShare: step > 8 };
      const suggestions = check(world, world.run, `seed ${seed}, step ${step}`, page);
      // Only the first ones lead to the later experiments.
      if (suggestions.length > 0) execute(world, (step < 8 ? pickRandom(suggestions, random) : suggestions[0]!).action);
      advanceTo(world, world.now + random(600 * MS));
    }
  }
  if (!HAS_ALL_DEFAULT_SEEDS) return;
  expect([...reached].sort()).toEqual(Object.keys(CLAIMS).sort());
  expect(acceptedWriteCount).toBeGreaterThan(20);
});
