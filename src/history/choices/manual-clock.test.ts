/** Going through Raft without a clock: every event is one of the choices, as the reader of the page makes them. */
import { describe, expect, test } from 'vitest';
import { type NextEventChoice, listChoices } from '../index.ts';
import {
  advanceTo,
  createWorld,
  defaultRun,
  executeCommand,
  MANUAL_STEP_TIME,
  messageInFlight,
  messageKind,
  type MessageKind,
  type OptionId,
  stateHash,
  takeEvent,
  type World,
} from '../../sim/index.ts';
import type { TimerKind } from '../../raft/core/types.ts';
import { toRunOptions } from '../../sim/settings/options.ts';
import { leaderOf } from '../../sim/testing/fixtures.ts';

function byHand(servers: number, diskLatency = 0, on: readonly OptionId[] = ['noop', 'fastBacktrack']): World {
  const run = defaultRun(1, servers);
  const dials = { ...run.options.dials, diskLatency };
  const options = { ...run.options, ...toRunOptions(on), dials };
  const world = createWorld({ ...run, options, clock: 'manual' });
  advanceTo(world, 0);
  return world;
}

/** Chooses the one choice that `wanted` means. */
function choose(world: World, wanted: (choice: NextEventChoice) => boolean): NextEventChoice {
  const [found, ...others] = listChoices(world).filter(wanted);
  if (found === undefined || others.length > 0) throw new Error(`${others.length + 1} choices instead of one`);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  const event = executeCommand(world, found.acts[0]!.name, found.acts[0]!.args);
  expect([event.refusal, event.id]).toEqual([null, found.then.id]);
  return found;
}

function fire(world: World, server: number, timer: TimerKind = 'election'): NextEventChoice {
  return choose(world, ({ what }) => what.kind === 'timer' && what.server === server && what.timer === timer);
}

function deliver(world: World, kind: MessageKind, from: number, to: number): NextEventChoice {
  return choose(world, ({ what }) => {
    if (what.kind !== 'message') return false;
    const envelope = messageInFlight(world, what.message)!;
    return messageKind(envelope) === kind && envelope.from === from && envelope.to === to;
  });
}

function complete(world: World, server: number): NextEventChoice {
  return choose(world, ({ what }) => what.kind === 'write' && what.server === server);
}

const told = ({ then }: NextEventChoice): readonly string[] => then.happenings.map(({ what }) => what);
const kinds = (world: World): string[] =>
  listChoices(world).map(({ what }) =>
    what.kind === 'message' ? messageKind(messageInFlight(world, what.message)!) : what.kind,
  );

test('servers start by themselves, then only their timers can run out', () => {
  const world = byHand(5);
  expect(world.events).toBe(5);
  expect(kinds(world)).toEqual(Array(5).fill('timer'));
  expect(listChoices(world).every(({ dueAt }) => dueAt === Infinity)).toBe(true);
});

test('an election', () => {
  const world = byHand(5);
  expect(told(fire(world, 1))).toContain('startsElection');
  expect(kinds(world)).toEqual([...Array<string>(4).fill('voteRequest'), ...Array<string>(5).fill('timer')]);
  for (const voter of [2, 3, 4, 5]) expect(told(deliver(world, 'voteRequest', 1, voter))).toContain('votes');
  expect(told(deliver(world, 'voteGranted', 2, 1))).toContain('countsVote');
  expect(leaderOf(world)).toBe(0);
  expect(told(deliver(world, 'voteGranted', 4, 1))).toContain('becomesLeader');
  expect(leaderOf(world)).toBe(1);
});

test('a split vote: two candidates with two votes each, and a server that hears of neither', () => {
  const world = byHand(5);
  fire(world, 1);
  fire(world, 5);
  deliver(world, 'voteRequest', 1, 2);
  deliver(world, 'voteRequest', 5, 4);
  deliver(world, 'voteGranted', 2, 1);
  deliver(world, 'voteGranted', 4, 5);
  expect(told(deliver(world, 'voteRequest', 1, 4))).toContain('refusesVote');
  expect(told(deliver(world, 'voteRequest', 5, 2))).toContain('refusesVote');
  expect(told(deliver(world, 'voteRequest', 5, 1))).toContain('refusesVote');
  expect(told(deliver(world, 'voteRequest', 1, 5))).toContain('refusesVote');
  const [s1, , s3, , s5] = world.nodes.map(({ server }) => server);
  expect([s1, s5].map((server) => server!.volatile.role)).toMatchObject([
    { name: 'candidate', votes: [0, 1, 1, 0, 0, 0] },
    { name: 'candidate', votes: [0, 0, 0, 0, 1, 1] },
  ]);
  // S3 is the one that could still decide; it crashes, so nobody wins term 1 and the next one must.
  expect(s3!.persistent.currentTerm).toBe(0);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  executeCommand(world, 'crash', { server: 3 });
  expect(told(fire(world, 5))).toContain('startsElection');
  for (const voter of [2, 4]) {
    choose(world, ({ what }) => {
      const envelope = what.kind === 'message' ? messageInFlight(world, what.message)! : null;
      return envelope?.body.type === 'RequestVoteRequest' && envelope.to === voter && envelope.body.term === 2;
    });
    choose(world, ({ what }) => {
      const envelope = what.kind === 'message' ? messageInFlight(world, what.message)! : null;
      return envelope?.body.type === 'RequestVoteResponse' && envelope.from === voter && envelope.body.term === 2;
    });
  }
  expect(leaderOf(world)).toBe(5);
  expect(world.violations.length).toBe(0);
});

describe('a commit, with disks that write only when told to', () => {
  const world = byHand(3, 10_000);

  test('a vote leaves its voter when it is on disk', () => {
    fire(world, 1);
    // The candidate's own term and vote come first (PS-1).
    expect(kinds(world)).toEqual(['write', 'timer', 'timer', 'timer']);
    complete(world, 1);
    deliver(world, 'voteRequest', 1, 2);
    expect(kinds(world)).not.toContain('voteGranted');
    complete(world, 2);
    deliver(world, 'voteGranted', 2, 1);
    expect(leaderOf(world)).toBe(1);
  });

  test('an entry is committed when two disks have it, and the leader hears', () => {
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'write', { op: 'set', key: 'x', value: '1', target: 1 });
    deliver(world, 'clientRequest', 0, 1);
    const index = world.nodes[0]!.server.persistent.log.length;
    while (world.nodes[0]!.writes.length > 0) complete(world, 1);
    while (world.nodes[1]!.server.persistent.log.length < index) {
      const request = listChoices(world).find(({ what }) => {
        const envelope = what.kind === 'message' ? messageInFlight(world, what.message)! : null;
        return envelope?.to === 2 && messageKind(envelope) === 'append';
      })!;
      choose(world, ({ what }) => sameMessage(what, request.what));
    }
    expect(world.nodes[0]!.server.volatile.commitIndex).toBeLessThan(index);
    expect(kinds(world)).not.toContain('stored');
    while (world.nodes[1]!.writes.length > 0) complete(world, 2);
    while (kinds(world).includes('stored')) {
      const answer = listChoices(world)[kinds(world).indexOf('stored')]!;
      choose(world, ({ what }) => sameMessage(what, answer.what));
    }
    expect(world.nodes[0]!.server.volatile.commitIndex).toBe(index);
    expect(told(deliver(world, 'clientAnswer', 1, 0))).toContain('clientEnds');
  });

  test('what was chosen is a run like any other', () => {
    const again = createWorld(world.run);
    advanceTo(again, world.now);
    while (again.events < world.events) takeEvent(again);
    expect(stateHash(again)).toBe(stateHash(world));
  });
});

/** Beyond Figure 2. */
describe('staying available', () => {
  /** S1 leads three servers, and both others have heard its first heartbeat. */
  function led(on: readonly OptionId[]): World {
    const world = byHand(3, 0, on);
    fire(world, 1);
    if (on.includes('preVote')) {
      deliver(world, 'preVoteRequest', 1, 2);
      expect(told(deliver(world, 'preVoteGranted', 2, 1))).toContain('startsElection');
    }
    deliver(world, 'voteRequest', 1, 2);
    deliver(world, 'voteGranted', 2, 1);
    for (const follower of [2, 3]) deliver(world, 'heartbeat', 1, follower);
    expect(leaderOf(world)).toBe(1);
    return world;
  }

  test('with PreVote nobody would vote for another until it misses its leader, and each silence is a choice', () => {
    const world = led(['preVote']);
    expect(told(fire(world, 3))).toContain('asksFirst');
    expect(told(deliver(world, 'preVoteRequest', 3, 2))).toContain('refusesPreVote');
    expect(told(fire(world, 2, 'silence'))).toContain('missesLeader');
    fire(world, 3);
    const again = listChoices(world).filter(({ then }) => then.happenings.some(({ what }) => what === 'wouldVote'));
    expect(again.length).toBeGreaterThan(0);
  });

  test('a leader that nobody answers checks its quorum twice, and resigns', () => {
    const world = led(['checkQuorum']);
    deliver(world, 'stored', 2, 1);
    expect(told(fire(world, 1))).toContain('checksQuorum');
    expect(told(fire(world, 1))).toContain('resigns');
    expect(leaderOf(world)).toBe(0);
  });

  test.each([[[]], [['checkQuorum']]] as const)('a transfer that is not done is given up, with %j', (on) => {
    const world = led(on);
    deliver(world, 'stored', 2, 1);
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'transfer', { server: 1, to: 3 });
    expect(told(fire(world, 1))).toContain('leadsOn');
    expect(leaderOf(world)).toBe(1);
  });

  test('a transfer that is done', () => {
    const world = led([]);
    deliver(world, 'stored', 3, 1);
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'transfer', { server: 1, to: 3 });
    expect(told(deliver(world, 'timeoutNow', 1, 3))).toContain('startsElection');
    deliver(world, 'voteRequest', 3, 1);
    expect(told(deliver(world, 'voteGranted', 1, 3))).toContain('becomesLeader');
  });
});

test('a new server catches up by hand: each round is a choice, and so is that it takes too long', () => {
  const world = byHand(1);
  fire(world, 1);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  expect(executeCommand(world, 'addServer', { as: 'voter', leader: 0 }).refusal).toBeNull();
  // It starts by itself, with nothing that it waits for.
  expect(kinds(world)).toEqual(['heartbeat', 'timer', 'timer']);
  expect(world.nodes[1]!.booted).toBe(false);
  deliver(world, 'heartbeat', 1, 2);
  expect(world.nodes[1]!.booted).toBe(true);
  const rounds = () => world.nodes[0]!.server.volatile.role;
  // Nothing has arrived since the round began, so the leader gives the new server up.
  fire(world, 1, 'silence');
  expect(rounds()).toMatchObject({ name: 'leader', extras: { changes: [], catchUp: null } });
  expect(kinds(world)).not.toContain('silence');
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  executeCommand(world, 'promote', { server: 2, leader: 0 });
  for (const [kind, from, to] of [
    ['heartbeat', 1, 2],
    ['mismatch', 2, 1],
    ['append', 1, 2],
    ['stored', 2, 1],
  ] as const) {
    const held = world.held.filter((envelope) => {
      return envelope.from === from && envelope.to === to && messageKind(envelope) === kind;
    });
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'deliver', { message: held.at(-1)!.id });
  }
  expect(world.nodes[0]!.server.persistent.log.change?.payload).toMatchObject({ configuration: { voters: [1, 2] } });
});

test('a snapshot, part by part', () => {
  const world = byHand(3);
  fire(world, 1);
  deliver(world, 'voteRequest', 1, 2);
  deliver(world, 'voteGranted', 2, 1);
  // The first heartbeat carries the no-op.
  deliver(world, 'append', 1, 2);
  deliver(world, 'stored', 2, 1);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  expect(executeCommand(world, 'compact', { server: 1, upTo: 0 }).refusal).toBeNull();
  const lost = world.held.find(({ to, body }) => to === 3 && body.type === 'AppendEntriesRequest')!;
  executeCommand(world, 'drop', { message: lost.id });
  fire(world, 1, 'heartbeat');
  // An empty store is two signs long, and travels in as many parts.
  expect(told(deliver(world, 'snapshot', 1, 3))).toContain('takesPart');
  expect(told(deliver(world, 'snapshotPart', 3, 1))).toContain('sendsPart');
  expect(told(deliver(world, 'snapshot', 1, 3))).toContain('installs');
  deliver(world, 'stored', 3, 1);
  expect(world.nodes.map(({ server }) => server.persistent.log.base.index)).toEqual([1, 0, 1]);
});

function sameMessage(a: NextEventChoice['what'], b: NextEventChoice['what']): boolean {
  return a.kind === 'message' && b.kind === 'message' && a.message === b.message;
}
