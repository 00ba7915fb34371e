/** Steps through Raft with the manual clock, picking every event from the list of choices as a user would. */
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
  processNextEvent,
  type World,
} from '../../sim/index.ts';
import type { TimerKind } from '../../raft/core/types.ts';
import { lastConfigurationEntry } from '../../raft/core/log.ts';
import { toRunOptions } from '../../sim/settings/options.ts';
import { leaderOf } from '../../sim/testing/fixtures.ts';

function manualWorld(
  servers: number,
  diskLatency = 0,
  enabledOptions: readonly OptionId[] = ['noop', 'fastBacktrack'],
): World {
  const run = defaultRun(1, servers);
  const settings = { ...run.options.settings, diskLatency };
  const options = { ...run.options, ...toRunOptions(enabledOptions), settings };
  const world = createWorld({ ...run, options, clock: 'manual' });
  advanceTo(world, 0);
  return world;
}

/** Executes the choice that `matches` accepts, and throws unless there is exactly one. */
function choose(world: World, matches: (choice: NextEventChoice) => boolean): NextEventChoice {
  const [matchingChoice, ...otherMatches] = listChoices(world).filter(matches);
  if (matchingChoice === undefined || otherMatches.length > 0)
    throw new Error(`${otherMatches.length + 1} choices instead of one`);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  const event = executeCommand(world, matchingChoice.commands[0]!.name, matchingChoice.commands[0]!.args);
  expect([event.rejection, event.id]).toEqual([null, matchingChoice.preview.id]);
  return matchingChoice;
}

function fireTimer(world: World, server: number, timer: TimerKind = 'election'): NextEventChoice {
  return choose(
    world,
    ({ subject }) => subject.kind === 'timer' && subject.server === server && subject.timer === timer,
  );
}

function deliver(world: World, kind: MessageKind, from: number, to: number): NextEventChoice {
  return choose(world, ({ subject }) => {
    if (subject.kind !== 'message') return false;
    const envelope = messageInFlight(world, subject.message)!;
    return messageKind(envelope) === kind && envelope.from === from && envelope.to === to;
  });
}

function completeWrite(world: World, server: number): NextEventChoice {
  return choose(world, ({ subject }) => subject.kind === 'write' && subject.server === server);
}

const outcomesOf = ({ preview }: NextEventChoice): readonly string[] => preview.outcomes.map(({ what }) => what);
const choiceKinds = (world: World): string[] =>
  listChoices(world).map(({ subject }) =>
    subject.kind === 'message' ? messageKind(messageInFlight(world, subject.message)!) : subject.kind,
  );

test('offers only timers once the servers have booted', () => {
  const world = manualWorld(5);
  expect(world.events).toBe(5);
  expect(choiceKinds(world)).toEqual(Array(5).fill('timer'));
  expect(listChoices(world).every(({ dueAt }) => dueAt === Infinity)).toBe(true);
});

test('elects a leader when the user delivers a majority of votes', () => {
  const world = manualWorld(5);
  expect(outcomesOf(fireTimer(world, 1))).toContain('startsElection');
  expect(choiceKinds(world)).toEqual([...Array<string>(4).fill('requestVote'), ...Array<string>(5).fill('timer')]);
  for (const voter of [2, 3, 4, 5]) expect(outcomesOf(deliver(world, 'requestVote', 1, voter))).toContain('votes');
  expect(outcomesOf(deliver(world, 'voteGranted', 2, 1))).toContain('countsVote');
  expect(leaderOf(world)).toBe(0);
  expect(outcomesOf(deliver(world, 'voteGranted', 4, 1))).toContain('becomesLeader');
  expect(leaderOf(world)).toBe(1);
});

test('produces a split vote when two candidates get two votes each and the fifth server receives no request', () => {
  const world = manualWorld(5);
  fireTimer(world, 1);
  fireTimer(world, 5);
  deliver(world, 'requestVote', 1, 2);
  deliver(world, 'requestVote', 5, 4);
  deliver(world, 'voteGranted', 2, 1);
  deliver(world, 'voteGranted', 4, 5);
  expect(outcomesOf(deliver(world, 'requestVote', 1, 4))).toContain('deniesVote');
  expect(outcomesOf(deliver(world, 'requestVote', 5, 2))).toContain('deniesVote');
  expect(outcomesOf(deliver(world, 'requestVote', 5, 1))).toContain('deniesVote');
  expect(outcomesOf(deliver(world, 'requestVote', 1, 5))).toContain('deniesVote');
  const [s1, , s3, , s5] = world.nodes.map(({ server }) => server);
  expect([s1, s5].map((server) => server!.volatile.role)).toMatchObject([
    // `votes` is indexed by server id, and 1 means a granted vote.
    { name: 'candidate', votes: [0, 1, 1, 0, 0, 0] },
    { name: 'candidate', votes: [0, 0, 0, 0, 1, 1] },
  ]);
  // Only S3 could still break the tie. After it crashes, no candidate can win term 1.
  expect(s3!.persistent.currentTerm).toBe(0);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  executeCommand(world, 'crash', { server: 3 });
  expect(outcomesOf(fireTimer(world, 5))).toContain('startsElection');
  for (const voter of [2, 4]) {
    choose(world, ({ subject }) => {
      const envelope = subject.kind === 'message' ? messageInFlight(world, subject.message)! : null;
      return envelope?.body.type === 'RequestVoteRequest' && envelope.to === voter && envelope.body.term === 2;
    });
    choose(world, ({ subject }) => {
      const envelope = subject.kind === 'message' ? messageInFlight(world, subject.message)! : null;
      return envelope?.body.type === 'RequestVoteResponse' && envelope.from === voter && envelope.body.term === 2;
    });
  }
  expect(leaderOf(world)).toBe(5);
  expect(world.violations.length).toBe(0);
});

describe('committing an entry when disk writes are completed manually', () => {
  const world = manualWorld(3, 10_000);

  test('a vote is sent only after it is persisted', () => {
    fireTimer(world, 1);
    // The candidate must persist its own term and vote before it sends RequestVote (PS-1).
    expect(choiceKinds(world)).toEqual(['write', 'timer', 'timer', 'timer']);
    completeWrite(world, 1);
    deliver(world, 'requestVote', 1, 2);
    expect(choiceKinds(world)).not.toContain('voteGranted');
    completeWrite(world, 2);
    deliver(world, 'voteGranted', 2, 1);
    expect(leaderOf(world)).toBe(1);
  });

  test('the leader advances commitIndex once it knows that two disks have the entry', () => {
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'write', { op: 'set', key: 'x', value: '1', target: 1 });
    deliver(world, 'clientRequest', 0, 1);
    const index = world.nodes[0]!.server.persistent.log.length;
    while (world.nodes[0]!.pendingWrites.length > 0) completeWrite(world, 1);
    while (world.nodes[1]!.server.persistent.log.length < index) {
      const request = listChoices(world).find(({ subject }) => {
        const envelope = subject.kind === 'message' ? messageInFlight(world, subject.message)! : null;
        return envelope?.to === 2 && messageKind(envelope) === 'appendEntries';
      })!;
      choose(world, ({ subject }) => sameMessage(subject, request.subject));
    }
    expect(world.nodes[0]!.server.volatile.commitIndex).toBeLessThan(index);
    expect(choiceKinds(world)).not.toContain('appendEntriesSuccess');
    while (world.nodes[1]!.pendingWrites.length > 0) completeWrite(world, 2);
    while (choiceKinds(world).includes('appendEntriesSuccess')) {
      const response = listChoices(world)[choiceKinds(world).indexOf('appendEntriesSuccess')]!;
      choose(world, ({ subject }) => sameMessage(subject, response.subject));
    }
    expect(world.nodes[0]!.server.volatile.commitIndex).toBe(index);
    expect(outcomesOf(deliver(world, 'clientAnswer', 1, 0))).toContain('clientFinishesWrite');
  });

  test('replaying the recorded choices gives the same state', () => {
    const replayedWorld = createWorld(world.run);
    advanceTo(replayedWorld, world.now);
    while (replayedWorld.events < world.events) processNextEvent(replayedWorld);
    expect(stateHash(replayedWorld)).toBe(stateHash(world));
  });
});

describe('availability extensions', () => {
  /** Returns three servers with S1 as the leader, after both followers have received its first heartbeat. */
  function worldWithLeader(enabledOptions: readonly OptionId[]): World {
    const world = manualWorld(3, 0, enabledOptions);
    fireTimer(world, 1);
    if (enabledOptions.includes('preVote')) {
      deliver(world, 'preVoteRequest', 1, 2);
      expect(outcomesOf(deliver(world, 'preVoteGranted', 2, 1))).toContain('startsElection');
    }
    deliver(world, 'requestVote', 1, 2);
    deliver(world, 'voteGranted', 2, 1);
    for (const follower of [2, 3]) deliver(world, 'heartbeat', 1, follower);
    expect(leaderOf(world)).toBe(1);
    return world;
  }

  test('with PreVote, a server denies pre-votes until the user expires its leader-contact timer', () => {
    const world = worldWithLeader(['preVote']);
    expect(outcomesOf(fireTimer(world, 3))).toContain('startsPreVote');
    expect(outcomesOf(deliver(world, 'preVoteRequest', 3, 2))).toContain('deniesPreVote');
    expect(outcomesOf(fireTimer(world, 2, 'minElection'))).toContain('losesLeaderContact');
    fireTimer(world, 3);
    const grantingChoices = listChoices(world).filter(({ preview }) =>
      preview.outcomes.some(({ what }) => what === 'grantsPreVote'),
    );
    expect(grantingChoices.length).toBeGreaterThan(0);
  });

  test('with CheckQuorum, a leader that gets no more responses steps down at its second check', () => {
    const world = worldWithLeader(['checkQuorum']);
    deliver(world, 'appendEntriesSuccess', 2, 1);
    expect(outcomesOf(fireTimer(world, 1))).toContain('checksQuorum');
    expect(outcomesOf(fireTimer(world, 1))).toContain('stepsDownWithoutQuorum');
    expect(leaderOf(world)).toBe(0);
  });

  test.each([[[]], [['checkQuorum']]] as const)(
    'the leader aborts a transfer that times out, with options %j',
    (enabledOptions) => {
      const world = worldWithLeader(enabledOptions);
      deliver(world, 'appendEntriesSuccess', 2, 1);
      advanceTo(world, world.now + MANUAL_STEP_TIME);
      executeCommand(world, 'transfer', { server: 1, to: 3 });
      expect(outcomesOf(fireTimer(world, 1))).toContain('abortsTransfer');
      expect(leaderOf(world)).toBe(1);
    },
  );

  test('a leadership transfer makes the target the leader', () => {
    const world = worldWithLeader([]);
    deliver(world, 'appendEntriesSuccess', 3, 1);
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'transfer', { server: 1, to: 3 });
    expect(outcomesOf(deliver(world, 'timeoutNow', 1, 3))).toContain('startsElection');
    deliver(world, 'requestVote', 3, 1);
    expect(outcomesOf(deliver(world, 'voteGranted', 1, 3))).toContain('becomesLeader');
  });
});

test('the user can time out a new server’s catch-up, or complete it by delivering messages', () => {
  const world = manualWorld(1);
  fireTimer(world, 1);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  // With `leader: 0`, the command goes to the current leader.
  expect(executeCommand(world, 'addServer', { as: 'voter', leader: 0 }).rejection).toBeNull();
  // The new server boots by itself, so booting is not offered as a choice.
  expect(choiceKinds(world)).toEqual(['heartbeat', 'timer', 'timer']);
  expect(world.nodes[1]!.hasBooted).toBe(false);
  deliver(world, 'heartbeat', 1, 2);
  expect(world.nodes[1]!.hasBooted).toBe(true);
  const leaderRole = () => world.nodes[0]!.server.volatile.role;
  const offeredTimers = () =>
    listChoices(world).flatMap(({ subject }) =>
      subject.kind === 'timer' && subject.server === 1 ? subject.timer : [],
    );
  expect(offeredTimers()).toContain('minElection');
  // No response has arrived since the catch-up round began, so the leader aborts the change.
  fireTimer(world, 1, 'minElection');
  expect(leaderRole()).toMatchObject({ name: 'leader', extras: { changes: [], catchUp: null } });
  expect(offeredTimers()).not.toContain('minElection');
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  executeCommand(world, 'promote', { server: 2, leader: 0 });
  for (const [kind, from, to] of [
    ['heartbeat', 1, 2],
    ['appendEntriesRejected', 2, 1],
    ['appendEntries', 1, 2],
    ['appendEntriesSuccess', 2, 1],
  ] as const) {
    const heldMessages = world.heldMessages.filter((envelope) => {
      return envelope.from === from && envelope.to === to && messageKind(envelope) === kind;
    });
    advanceTo(world, world.now + MANUAL_STEP_TIME);
    executeCommand(world, 'deliver', { message: heldMessages.at(-1)!.id });
  }
  expect(lastConfigurationEntry(world.nodes[0]!.server.persistent.log)?.payload).toMatchObject({
    configuration: { voters: [1, 2] },
  });
});

test('transfers a snapshot chunk by chunk', () => {
  const world = manualWorld(3);
  fireTimer(world, 1);
  deliver(world, 'requestVote', 1, 2);
  deliver(world, 'voteGranted', 2, 1);
  // The first AppendEntries carries the no-op entry.
  deliver(world, 'appendEntries', 1, 2);
  deliver(world, 'appendEntriesSuccess', 2, 1);
  advanceTo(world, world.now + MANUAL_STEP_TIME);
  // With `upTo: 0`, the server compacts every applied entry.
  expect(executeCommand(world, 'compact', { server: 1, upTo: 0 }).rejection).toBeNull();
  const requestToDrop = world.heldMessages.find(({ to, body }) => to === 3 && body.type === 'AppendEntriesRequest')!;
  executeCommand(world, 'drop', { message: requestToDrop.id });
  fireTimer(world, 1, 'heartbeat');
  // An empty state machine serializes to two characters, so the snapshot has two chunks.
  expect(outcomesOf(deliver(world, 'snapshot', 1, 3))).toContain('receivesChunk');
  // A 'snapshotChunkReply' message acknowledges a chunk.
  expect(outcomesOf(deliver(world, 'snapshotChunkReply', 3, 1))).toContain('sendsChunk');
  expect(outcomesOf(deliver(world, 'snapshot', 1, 3))).toContain('installsSnapshot');
  deliver(world, 'appendEntriesSuccess', 3, 1);
  expect(world.nodes.map(({ server }) => server.persistent.log.base.index)).toEqual([1, 0, 1]);
});

function sameMessage(a: NextEventChoice['subject'], b: NextEventChoice['subject']): boolean {
  return a.kind === 'message' && b.kind === 'message' && a.message === b.message;
}
