/** Changing the members, as people do it: what goes wrong says why, and what to do instead. */
import { describe, expect, test } from 'vitest';
import {
  issueOnBranch,
  advance,
  createBranches,
  createHistory,
  shownHistory,
  redo,
  undo,
} from '../../history/index.ts';
import {
  advanceTo,
  type CommandArgs,
  type CommandName,
  commandRejectionText,
  createWorld,
  defaultRun,
  executeCommand,
  parseCommand,
  stateHash,
  type World,
} from '../index.ts';
import { currentConfiguration, configurationText } from '../analysis/configuration.ts';
import { leaderOf, settledWorld, write } from '../testing/fixtures.ts';
import { MS } from '../util/time.ts';

const members = (world: World): string => configurationText(currentConfiguration(world));
const pass = (world: World, ms: number): void => void advanceTo(world, world.now + ms * MS);

/** What is done, or why it is not. */
function ask(world: World, name: CommandName, args: CommandArgs = {}): string {
  const parsed = parseCommand({ name, args });
  if (!parsed.ok) return parsed.problem;
  const { refusal } = executeCommand(world, parsed.command.name, parsed.command.args);
  return refusal === null ? '' : commandRejectionText(refusal);
}

/** Another server than the leader. */
const another = (world: World): number => world.nodes.find(({ id }) => id !== leaderOf(world))!.id;

describe('what is asked comes about', () => {
  test('three become five one by one, and at once', () => {
    const one = settledWorld(defaultRun(1, 3));
    expect([ask(one, 'addServer'), ask(one, 'addServer')]).toEqual(['', '']);
    pass(one, 1000);
    expect(members(one)).toBe('S1–5');
    const both = settledWorld(defaultRun(1, 3));
    expect(ask(both, 'changeMembers', { voters: [5, 4, 3, 2, 1] })).toBe('');
    pass(both, 1000);
    expect(members(both)).toBe('S1–5');
  });

  test('a learner, which becomes a voter and a learner again', () => {
    const world = settledWorld(defaultRun(1, 3));
    ask(world, 'addServer', { as: 'learner' });
    pass(world, 500);
    expect(members(world)).toBe('S1–3, learner S4');
    ask(world, 'promote', { server: 4 });
    pass(world, 500);
    expect(members(world)).toBe('S1–4');
    ask(world, 'demote', { server: 4 });
    pass(world, 500);
    expect(members(world)).toBe('S1–3, learner S4');
  });

  test('a dead server is replaced: first the new one comes, then the old one goes (MC-14)', () => {
    const world = settledWorld(defaultRun(1, 3));
    const dead = another(world);
    executeCommand(world, 'crash', { server: dead });
    expect(ask(world, 'replaceServer', { server: dead })).toBe('');
    const seen: string[] = [];
    for (let i = 0; i < 200; i++) {
      pass(world, 5);
      if (seen.at(-1) !== members(world)) seen.push(members(world));
    }
    const left = [1, 2, 3, 4].filter((id) => id !== dead);
    expect(seen).toEqual(['S1–3', 'S1–4', configurationText({ voters: left, outgoing: [], learners: [] })]);
  });

  test('a learner is replaced with a learner', () => {
    const world = settledWorld(defaultRun(1, 3));
    ask(world, 'addServer', { as: 'learner' });
    pass(world, 500);
    expect(ask(world, 'replaceServer', { server: 4 })).toBe('');
    pass(world, 1000);
    expect(members(world)).toBe('S1–3, learner S5');
  });

  test('what is asked while old and new members both decide follows after', () => {
    const world = settledWorld(defaultRun(1, 3));
    ask(world, 'changeMembers', { voters: [1, 2, 3, 4, 5] });
    while (currentConfiguration(world).outgoing.length === 0) pass(world, 1);
    const server = another(world);
    expect(ask(world, 'replaceServer', { server })).toBe('');
    pass(world, 2000);
    const { voters, outgoing } = currentConfiguration(world);
    expect([voters, outgoing]).toEqual([[1, 2, 3, 4, 5, 6].filter((id) => id !== server), []]);
  });

  test.each(['pause', 'crash'] as const)(
    'a new server that does not answer is given up, and nobody is removed for it: %s',
    (how) => {
      const world = settledWorld(defaultRun(1, 3));
      ask(world, 'replaceServer', { server: another(world) });
      advanceTo(world, world.now);
      executeCommand(world, how, { server: 4 });
      pass(world, 2000);
      expect(members(world)).toBe('S1–3');
      // The leader forgets it, and takes new wishes.
      expect(ask(world, 'addServer')).toBe('');
      pass(world, 1000);
      expect(members(world)).toBe('S1–3, S5');
    },
  );
});

describe('what cannot be done says why, and what to do instead', () => {
  const world = settledWorld(defaultRun(1, 3));
  const leader = leaderOf(world);
  const follower = another(world);

  test.each<[CommandName, CommandArgs, string]>([
    ['changeMembers', {}, 'Change membership: Voters must be a list of server numbers, such as [1, 2, 3].'],
    ['changeMembers', { voters: [] }, 'Change membership: Voters must be a list of server numbers, such as [1, 2, 3].'],
    ['changeMembers', { voters: [1, 1, 2] }, 'Change membership: Voters: S1 is listed twice.'],
    [
      'changeMembers',
      { voters: [1, 52] },
      'Change membership: Voters must be a list of server numbers, such as [1, 2, 3]. A cluster has at most 51 servers, S1 to S51.',
    ],
    ['changeMembers', { voters: [1, 2], learners: [2] }, 'S2 cannot be both a voter and a learner.'],
    ['changeMembers', { voters: [1, 2, 9] }, 'There is no S9 yet. The next server to be added will be S4.'],
    ['changeMembers', { voters: [3, 1, 2] }, 'The cluster already has this configuration or is about to change to it.'],
    ['addServer', { as: 'witness' }, 'Add a server: Member type must be voter or learner, not “witness”.'],
    ['addServer', { leader: 9 }, 'There is no S9: this cluster has S1 to S3.'],
    ['removeServer', { server: 4 }, 'There is no S4: this cluster has S1 to S3.'],
    ['promote', { server: follower }, `S${follower} is already a voter or is about to become one.`],
    [
      'removeServer',
      { server: leader, leader: follower },
      `S${follower} is not a leader, so it can’t change the membership. Send the request to the leader.`,
    ],
  ])('%s %j', (name, args, problem) => {
    expect(ask(world, name, args)).toBe(problem);
  });

  test('nobody leads', () => {
    const young = createWorld(defaultRun(1, 3));
    advanceTo(young, 0);
    const problem = 'A membership change needs a leader. Wait until one is elected.';
    expect(ask(young, 'addServer')).toBe(problem);
    expect(ask(young, 'removeServer', { server: 1 })).toBe(problem);
  });

  test.each<[string, CommandName, readonly CommandArgs[]]>([
    ['down', 'crash', [{ server: 2 }, { server: 3 }]],
    ['isolated', 'partition', [{ sides: [[1], [2], [3]] }]],
  ])('no leader can be elected, because two of three servers are %s', (_, name, all) => {
    const stuck = settledWorld(defaultRun(1, 3, 'etcd'));
    for (const args of all) expect(executeCommand(stuck, name, args).refusal).toBeNull();
    advanceTo(stuck, stuck.now + 2_000_000);
    for (const problem of [ask(stuck, 'addServer'), ask(stuck, 'removeServer', { server: 3 })]) {
      expect(problem).toMatch(/^A membership change needs a majority.*not part of Raft and can lose committed data\.$/);
    }
  });

  test('the only voter stays, be there learners or not', () => {
    const lonely = settledWorld(defaultRun(1, 1));
    ask(lonely, 'addServer', { as: 'learner' });
    const problem = 'S1 is the only voter. Add another voter first.';
    expect([ask(lonely, 'removeServer', { server: 1 }), ask(lonely, 'demote', { server: 1 })]).toEqual([
      problem,
      problem,
    ]);
    // What was asked before counts: S1 goes, so S2 is the last one.
    const two = settledWorld(defaultRun(1, 2));
    expect(ask(two, 'removeServer', { server: 1 })).toBe('');
    expect(ask(two, 'removeServer', { server: 2 })).toBe('S2 is the only voter. Add another voter first.');
  });

  test('a run has 51 servers at most', () => {
    const large = settledWorld(defaultRun(1, 50));
    expect(ask(large, 'addServer')).toBe('');
    for (const name of ['addServer', 'replaceServer'] as const)
      expect(ask(large, name, name === 'addServer' ? {} : { server: 1 })).toBe('A run can have at most 51 servers.');
  });

  test('who is no voter cannot take over', () => {
    const wider = settledWorld(defaultRun(1, 3));
    ask(wider, 'addServer', { as: 'learner' });
    pass(wider, 500);
    expect(ask(wider, 'transfer', { server: leaderOf(wider), to: 4 })).toBe(
      'S4 is not a voter, so it can’t become leader. Promote it to voter first.',
    );
  });
});

test('a leader that is cut off takes the wish, and nothing comes of it', () => {
  const world = settledWorld(defaultRun(1, 3));
  const old = leaderOf(world);
  executeCommand(world, 'partition', { sides: [[old]] });
  pass(world, 1000);
  expect(ask(world, 'removeServer', { server: another(world), leader: old })).toBe('');
  expect(members(world)).toBe('S1–3');
  executeCommand(world, 'healAll', {});
  pass(world, 1000);
  expect(members(world)).toBe('S1–3');
  expect(world.violations.length).toBe(0);
});

test('a new server stands beside the leader, on its side of a cut', () => {
  const world = settledWorld(defaultRun(1, 5));
  const leader = leaderOf(world);
  const lost = world.nodes
    .map(({ id }) => id)
    .filter((id) => id !== leader)
    .slice(0, 2);
  executeCommand(world, 'partition', { sides: [lost] });
  ask(world, 'addServer');
  pass(world, 1000);
  expect(members(world)).toBe('S1–6');
  for (const id of lost) expect(world.nodes[id - 1]!.server.persistent.log.change).toBeNull();
});

describe('each is an event that can be undone', () => {
  test.each<[CommandName, CommandArgs]>([
    ['addServer', { as: 'voter', leader: 0 }],
    ['removeServer', { server: 1, leader: 0 }],
    ['replaceServer', { server: 2, leader: 0 }],
    ['demote', { server: 3, leader: 0 }],
    ['changeMembers', { voters: [1, 2, 3, 4, 5], learners: [], leader: 0 }],
  ])('%s', (name, args) => {
    const branches = createBranches(createHistory(defaultRun(1, 3)));
    const now = () => shownHistory(branches).world;
    advance(shownHistory(branches), 1000 * MS);
    const before = [now().nodes.length, stateHash(now())];
    issueOnBranch(branches, name, args);
    const after = [now().nodes.length, stateHash(now())];
    expect(after).not.toEqual(before);
    undo(branches);
    expect([now().nodes.length, stateHash(now())]).toEqual(before);
    redo(branches);
    expect([now().nodes.length, stateHash(now())]).toEqual(after);
  });
});

test('founders and newcomers that lose their disks start as they did the first time (PS-6)', () => {
  const world = settledWorld(defaultRun(1, 3));
  ask(world, 'addServer');
  pass(world, 1000);
  const founder = another(world);
  for (const server of [founder, 4]) {
    executeCommand(world, 'crash', { server });
    executeCommand(world, 'restart', { server, lose: 'all' });
  }
  const goesBy = (server: number) => {
    const { lastConfig } = world.nodes[server - 1]!.server.persistent.log.base;
    return (lastConfig ?? { voters: world.options.voters }).voters;
  };
  expect([goesBy(founder), goesBy(4)]).toEqual([[1, 2, 3], []]);
  // The leader takes the lost copies for granted, so it cannot bring them level: that is why one replaces such a server.
  write(world, 'x', '1');
  pass(world, 1000);
  expect(world.nodes[founder - 1]!.machine.applied).toBe(0);
  ask(world, 'replaceServer', { server: founder });
  pass(world, 2000);
  expect(currentConfiguration(world).voters).toEqual([1, 2, 3, 4, 5].filter((id) => id !== founder));
});
