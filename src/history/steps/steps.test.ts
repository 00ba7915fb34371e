import { describe, expect, test } from 'vitest';
import { plainText } from '#narration/core/parts.ts';
import { sentenceOf } from '#narration/events/event-sentence.ts';
import { lastIndex, termAt } from '#raft/core/log.ts';
import { defaultRun, messagesInFlight, nodeOf, type RunOptions, stateHash, toArray } from '#sim/index.ts';
import type { StepInput } from '#sim/steps/definitions.ts';
import { type Branches, shownHistory } from '../branches/branch.ts';
import { advance, createHistory, describeEvent, eventsFrom, issueOnBranch } from '../index.ts';
import { checkLinearizability } from '../linearizability-check/verdict.ts';
import {
  crash,
  elect,
  FIGURE_8,
  LET_IT_RUN,
  isolate,
  manualRun,
  message,
  playSteps,
  READ,
  replicate,
  restart,
  timeout,
  transcriptOf,
  tryStep,
  WRITE,
} from '../testing/steps.ts';

const ADD_LEARNER: StepInput = { name: 'addServer', args: { as: 'learner' } };

const worldOf = (branches: Branches) => shownHistory(branches).world;
const violationsOf = (branches: Branches) => [
  ...new Set(toArray(worldOf(branches).violations).map(({ check }) => check)),
];
const termsOf = (branches: Branches) =>
  worldOf(branches).nodes.map(({ server }) => {
    const { log } = server.persistent;
    return Array.from({ length: lastIndex(log) - log.base.index }, (_, i) => termAt(log, log.base.index + i + 1)).join(
      '',
    );
  });
const linksOf = (branches: Branches) => messagesInFlight(worldOf(branches)).map(({ from, to }) => `${from}>${to}`);
const play = (servers: number, steps: readonly StepInput[], options: Partial<RunOptions> = {}) =>
  playSteps(manualRun(servers, options), steps);

describe('published stories', () => {
  test('Figure 8 loses an applied entry, and only with the commit rule off', () => {
    const broken = play(5, FIGURE_8, { noop: false, disabledRules: ['commitsByCount'] });
    expect(transcriptOf(broken)).toMatchInlineSnapshot(`
      [
        "Elect S2: S2 wins term 1 with votes from S1, S3, S4 and S5.",
        "Write x=1: S2 appends x=1 as entry 1. C1 waits for the result.",
        "Replicate to all: S1, S3, S4 and S5 store x=1; S2 advances commitIndex to 1; and the write x=1 succeeds.",
        "Elect S1: S2 steps down on seeing term 2, and S1 wins term 2 with votes from S2, S3, S4 and S5.",
        "Write x=2: S1 appends x=2 as entry 2. C1 waits for the result.",
        "Replicate to S2: S2 stores x=2.",
        "Crash S1: S1 is down. The simulator drops 3 waiting messages.",
        "Elect S5: S5 wins term 3 with votes from S3 and S4.",
        "Write x=3: S5 appends x=3 as entry 2. C2 waits for the result.",
        "Crash S5: S5 is down. The simulator drops 3 waiting messages.",
        "Restart S1: S1 restarts as a follower in term 2 with a log that ends at index 2.",
        "Elect S1: S1 wins term 4 on its second attempt, with votes from S2, S3 and S4.",
        "Replicate to S2 and S3: S3 stores x=2, and S1 advances commitIndex to 2.",
        "Crash S1: S1 is down. The simulator drops S1’s heartbeat to S4.",
        "Restart S5: S5 restarts as a follower in term 3 with a log that ends at index 2.",
        "Elect S5: S5 wins term 5 on its second attempt, with votes from S2, S3 and S4.",
        "Replicate to all: S2 and S3 delete x=2; S2, S3 and S4 store x=3; and S5 advances commitIndex to 2.",
      ]
    `);
    expect(termsOf(broken)).toEqual(['12', '13', '13', '13', '13']);
    expect(violationsOf(broken)).toEqual(['commitRule', 'leaderCompleteness', 'stateMachineSafety']);
    const correct = play(5, FIGURE_8, { noop: false });
    expect(transcriptOf(correct)[12]).toMatchInlineSnapshot(
      `"Replicate to S2 and S3: S3 stores x=2, and S1 can’t advance commitIndex to 2 by counting replicas, because entry 2 is from an earlier term."`,
    );
    expect(violationsOf(correct)).toEqual([]);
  });

  test('two commands receive the same index', () => {
    const steps = [elect(1), WRITE, WRITE, replicate(2), elect(3, 4, 5), WRITE, replicate(1), crash(3)];
    const branches = play(5, [...steps, elect(1), WRITE, elect(2), WRITE, replicate()], { noop: false });
    expect(transcriptOf(branches)).toMatchInlineSnapshot(`
      [
        "Elect S1: S1 wins term 1 with votes from S2, S3, S4 and S5.",
        "Write x=1: S1 appends x=1 as entry 1. C1 waits for the result.",
        "Write x=2: S1 appends x=2 as entry 2. C2 waits for the result.",
        "Replicate to S2: S2 stores entries 1 and 2.",
        "Elect S3 with S4 and S5: S3 wins term 2 with votes from S4 and S5.",
        "Write x=3: S3 appends x=3 as entry 1. C3 waits for the result.",
        "Replicate to S1: S1 steps down on seeing term 2, deletes entries 1 and 2 and stores x=3, and the writes x=1 and x=2 have unknown outcomes.",
        "Crash S3: S3 is down. The simulator drops 3 waiting messages. S1’s AppendEntries to S3 is lost.",
        "Elect S1: S1 wins term 3 with votes from S2, S4 and S5.",
        "Write x=4: S1 appends x=4 as entry 2. C1 waits for the result.",
        "Elect S2: S1 steps down on seeing term 4, and S2 wins term 4 with votes from S4 and S5. Then the write x=4 has an unknown outcome.",
        "Write x=5: S2 appends x=5 as entry 3. C1 waits for the result.",
        "Replicate to all: S4 and S5 store entries 1 to 3, and S2 advances commitIndex to 3. Then S1 deletes entries 1 and 2 and stores entries 1 to 3, and the write x=5 succeeds.",
      ]
    `);
    expect(termsOf(branches)).toEqual(['114', '114', '2', '114', '114']);
  });

  test('a leader crashes before it sends an entry', () => {
    const branches = play(3, [elect(1), replicate(), WRITE, crash(1), elect(2), restart(1), replicate()]);
    expect(termsOf(branches)).toEqual(['12', '12', '12']);
  });

  test('a delayed request deletes a committed entry', () => {
    const steps = [elect(1), replicate(), WRITE, message('delay', 1, 2), WRITE, replicate(2)];
    const branches = play(3, [...steps, message('deliver', 1, 2, 'delayed'), elect(2, 3)], {
      disabledRules: ['truncatesAlways'],
    });
    expect(transcriptOf(branches).slice(3)).toMatchInlineSnapshot(`
      [
        "Delay S1’s AppendEntries to S2: The message stays in the network until you deliver or drop it.",
        "Write x=2: S1 appends x=2 as entry 3. C2 waits for the result.",
        "Replicate to S2: S2 stores entries 2 and 3, S1 advances commitIndex to 3, and the writes x=1 and x=2 succeed.",
        "Deliver S1’s delayed AppendEntries to S2: S2 deletes x=2. Entry 2 does not conflict with the request, so S2 should have kept it. The check for conflicts before truncation is turned off.",
        "Elect S2 with S3: S2 wins term 2 with a vote from S3, then appends a no-op.",
      ]
    `);
    expect(violationsOf(branches)).toEqual(['leaderCompleteness']);
  });

  test('two promotions during a partition lose committed entries', () => {
    const promotions = [4, 5].map((server): StepInput => ({ name: 'promote', args: { server } }));
    const steps = [elect(1), replicate(), ADD_LEARNER, replicate(), ADD_LEARNER, replicate(), isolate(2, 3)];
    const branches = play(3, [...steps, ...promotions, replicate(), elect(2)], { disabledRules: ['overlapsChanges'] });
    expect(transcriptOf(branches).slice(6)).toMatchInlineSnapshot(`
      [
        "Partition S2 and S3 from the rest of the cluster: Only the links across the partition are cut now.",
        "Promote S4 to voter: S1 starts catch-up round 1 for S4. The membership change waits until each new voter has caught up with S1’s log.",
        "Promote S5 to voter: The membership change waits until each new voter has caught up with S1’s log.",
        "Replicate to all: S1 appends configuration {S1, S2, S3, S4} with learner S5 as entry 4; S4 and S5 store entry 4; and S1 advances commitIndex to 4 and appends configuration {S1, S2, S3, S4, S5} as entry 5. Then S4 and S5 store entry 5, and S1 advances commitIndex to 5.",
        "Elect S2: S2 wins term 2 with a vote from S3, then appends a no-op.",
      ]
    `);
    expect(violationsOf(branches)).toEqual(['leaderCompleteness']);
  });

  test('a write reappears after a read missed it', () => {
    const steps = [elect(1), WRITE, crash(1), elect(3), READ, crash(3), restart(1), elect(1)];
    const branches = play(3, [...steps, { name: 'write', args: { key: 'y' } }, replicate(), READ], {
      noop: false,
      readMode: 'leader',
    });
    expect(transcriptOf(branches).filter((line) => line.startsWith('Read'))).toEqual([
      'Read x: C2 finds no value for x at S3.',
      'Read x: C2 reads x=1 from S1.',
    ]);
  });

  test('a duplicated vote counts once', () => {
    const steps = [timeout(1), message('deliver', 1, 2), message('duplicate', 2, 1), message('deliver', 2, 1)];
    const branches = play(5, [...steps, message('deliver', 2, 1, 'delayed')]);
    expect(nodeOf(worldOf(branches), 1).server.volatile.role.name).toBe('candidate');
    expect(linksOf(branches)).toEqual(['1>3', '1>4', '1>5']);
  });
});

describe('an impossible step changes nothing and says why', () => {
  test.each<[StepInput[], StepInput, string]>([
    [[], WRITE, 'There is no leader. Elect a server first.'],
    [[], elect(1, 2), 'S1 can’t win, because these voters are not a majority.'],
    [[], elect(1, 1), 'S1 sends no messages to itself.'],
    [[], elect(1, 9), 'There is no S9: this cluster has servers S1 to S5.'],
    [[isolate(1, 2)], elect(1), 'S1 can’t win, because it can’t reach a majority.'],
    [[isolate(1, 2)], elect(1, 2, 3), 'S1 can’t reach S3.'],
    [[crash(1)], elect(1), 'S1 is down. Restart it first.'],
    [[elect(1)], elect(1), 'S1 is already the leader.'],
    [
      [elect(1), elect(2, 3, 4)],
      elect(1),
      'S1 is still the leader of term 1. It can be elected again after it steps down.',
    ],
    [
      [elect(1), replicate(2, 3)],
      elect(5),
      'S5 can’t win. S1, S2 and S3 don’t vote for it, because their own logs are more up-to-date.',
    ],
    [
      [elect(1), ADD_LEARNER],
      elect(6),
      'S6 doesn’t start elections, because it is not a voter in its own configuration.',
    ],
    [[elect(1)], { name: 'replicate', args: { from: 2 } }, 'S2 is not a leader, so it can’t replicate.'],
    [[elect(1), isolate(1)], replicate(), 'S1 can’t reach any follower.'],
    [
      [elect(1), replicate(2, 3)],
      message('deliver', 2, 1),
      'No message from S2 to S1 is waiting. The network has S1’s AppendEntries to S4 and S1’s AppendEntries to S5.',
    ],
    [
      [elect(1)],
      message('deliver', 1, 2, 'delayed'),
      'No message from S1 to S2 is delayed. The link has S1’s AppendEntries to S2.',
    ],
    [[elect(1), message('delay', 1, 2)], message('delay', 1, 2, 'delayed'), 'This message is already delayed.'],
  ])('%#: %j, %j', (steps, step, reason) => {
    const branches = play(5, steps);
    const before = [stateHash(worldOf(branches)), transcriptOf(branches)];
    expect(tryStep(branches, step)).toBe(reason);
    expect([stateHash(worldOf(branches)), transcriptOf(branches)]).toEqual(before);
  });
});

describe('Elect', () => {
  test('continues an election that the server has started, with the replies that are waiting', () => {
    const branches = play(5, [timeout(1), message('deliver', 1, 2), elect(1, 2, 3)]);
    expect(transcriptOf(branches).at(-1)).toBe(
      'Elect S1 with S2 and S3: S1 wins term 1 with votes from S2 and S3, then appends a no-op.',
    );
  });

  test('starts another election if the requests of the first are lost', () => {
    const branches = play(3, [timeout(1), message('drop', 1, 2), elect(1, 2)]);
    expect(transcriptOf(branches).at(-1)).toBe(
      'Elect S1 with S2: S1 wins term 2 with a vote from S2, then appends a no-op.',
    );
  });

  test('leaves the other requests waiting if the server stays a candidate', () => {
    const branches = play(5, [{ name: 'campaign', args: { server: 1, via: [2] } }]);
    expect(transcriptOf(branches)).toEqual(['Ask S2 to vote for S1: S1 is a candidate in term 1 with a vote from S2.']);
    expect(linksOf(branches)).toEqual(['1>3', '1>4', '1>5']);
  });

  test('waits until the old leader’s lease has expired', () => {
    const options = { readMode: 'lease', leases: true, stickiness: true, checkQuorum: true } as const;
    const readAtS1: StepInput = { name: 'read', args: { target: 1 } };
    const steps = [elect(1), WRITE, replicate(), readAtS1, isolate(1), elect(2), WRITE, replicate(), readAtS1];
    const branches = play(3, steps, options);
    expect(transcriptOf(branches).filter((line) => line.startsWith('Read'))).toEqual([
      'Read x from S1: C1 reads x=1 from S1.',
      'Read x from S1: C1’s read waits until a majority confirms that S1 is still the leader.',
    ]);
    expect(checkLinearizability(shownHistory(branches)).kind).toBe('linearizable');
  });
});

test('Time out first lets the server’s minimum election timeout pass', () => {
  const branches = play(3, [elect(1), replicate()], { stickiness: true });
  const { deadline } = nodeOf(worldOf(branches), 2).minElectionTimer;
  expect(tryStep(branches, timeout(2))).toBe('');
  expect(worldOf(branches).now).toBeGreaterThanOrEqual(deadline);
});

describe('Replicate', () => {
  test('tells the followers only the commitIndex from before the step', () => {
    const commitIndexes = (steps: StepInput[]) =>
      worldOf(play(3, steps)).nodes.map(({ server }) => server.volatile.commitIndex);
    expect(commitIndexes([elect(1), replicate()])).toEqual([1, 0, 0]);
    expect(commitIndexes([elect(1), replicate(), replicate(3)])).toEqual([1, 0, 1]);
    // The request that has been waiting for S3 has an older leaderCommit.
    expect(commitIndexes([elect(1), replicate(2), replicate(3)])).toEqual([1, 0, 1]);
  });

  test('can stop at an entry, also after backtracking', () => {
    const upTo = (index: number): StepInput => ({ name: 'replicate', args: { to: [3], upTo: index } });
    const branches = play(3, [elect(1), WRITE, WRITE, replicate(2), elect(2, 1), upTo(2)]);
    expect(termsOf(branches)).toEqual(['111', '1112', '11']);
  });

  test('can lose the response to the client, who then keeps waiting', () => {
    const branches = play(3, [elect(1), WRITE, { name: 'replicate', args: { responses: 'lost' } }]);
    expect(worldOf(branches).clients.pendingOperations).toHaveLength(1);
    expect(nodeOf(worldOf(branches), 1).server.volatile.commitIndex).toBe(2);
  });

  test('sends a snapshot to a follower that needs compacted entries', () => {
    const compact: StepInput = { name: 'compact', args: { server: 1 } };
    const branches = play(3, [elect(1), crash(3), WRITE, replicate(), compact, restart(3), replicate(3)]);
    expect(transcriptOf(branches).at(-1)).toBe('Replicate to S3: S3 installs a snapshot of entries 1 and 2.');
  });

  test('makes an old leader step down', () => {
    const branches = play(3, [elect(1), elect(2, 3), { name: 'replicate', args: { from: 1, to: [3] } }]);
    expect(transcriptOf(branches).at(-1)).toBe(
      'Replicate to S3: S3 rejects S1’s AppendEntries, because its own term is higher. Then S1 steps down on seeing term 2.',
    );
  });

  test('completes the disk writes that it needs', () => {
    const run = manualRun(3);
    const settings = { ...run.options.settings, diskLatency: 10_000 };
    const branches = playSteps({ ...run, options: { ...run.options, settings } }, [elect(1), WRITE]);
    expect(nodeOf(worldOf(branches), 1).pendingWrites).toHaveLength(1);
    tryStep(branches, replicate());
    expect(transcriptOf(branches).at(-1)).toMatch(/the write x=1 succeeds/);
  });
});

describe('the network', () => {
  test('a crash loses the server’s messages, except the delayed ones', () => {
    expect(linksOf(play(3, [elect(1), message('delay', 1, 2), crash(1)]))).toEqual(['1>2']);
  });

  test('keeps one message on each link, and none to a server that is down', () => {
    expect(linksOf(play(3, [elect(1), crash(3), WRITE, WRITE, WRITE]))).toEqual(['1>2']);
  });

  test('keeps a delayed message while the cluster runs', () => {
    const branches = play(3, [elect(1), message('delay', 1, 2), LET_IT_RUN]);
    expect(linksOf(branches)).toEqual(['1>2']);
    expect(tryStep(branches, message('deliver', 1, 2, 'delayed'))).toBe('');
  });
});

test('Let it run keeps a healthy leader, however long the steps before it took', { tags: ['slow'] }, () => {
  const writes = Array.from({ length: 20 }, () => [WRITE, replicate(2, 3, 4)]).flat();
  for (let seed = 1; seed <= 10; seed++) {
    const branches = playSteps(manualRun(5, {}, seed), [elect(1), ...writes, LET_IT_RUN]);
    expect(worldOf(branches).nodes.map(({ server }) => server.persistent.currentTerm)).toEqual([1, 1, 1, 1, 1]);
  }
});

test('with sessions, a write opens one unless that would replicate an earlier write', () => {
  const branches = play(3, [elect(1), WRITE, WRITE], { sessions: true });
  expect(termsOf(branches)).toEqual(['1111', '11', '11']);
});

test('a step can follow a live run, and the run can go on live', () => {
  const branches = playSteps(defaultRun(7, 3), []);
  advance(shownHistory(branches), 400_000);
  tryStep(branches, WRITE);
  issueOnBranch(branches, 'setClock', { clock: 'auto' });
  advance(shownHistory(branches), 800_900);
  tryStep(branches, READ);
  expect(transcriptOf(branches)).toMatchInlineSnapshot(`
    [
      "Run live until 0.400 s: ",
      "Write x=1: S2 appends x=1 as entry 2. C1 waits for the result.",
      "Continue live: ",
      "Run live until 0.800 s: ",
      "Read x: C1 reads x=1 from S2.",
    ]
  `);
  const replayed = createHistory(worldOf(branches).run);
  advance(replayed, worldOf(branches).now);
  expect(stateHash(replayed.world)).toBe(stateHash(worldOf(branches)));
});

test('the timeline and the events name each step once, and not the commands that carry it out', () => {
  const history = shownHistory(play(3, [elect(1), WRITE, crash(1)]));
  expect(history.timeline.marks.command.items.map(({ name }) => name)).toEqual(['step', 'step', 'crash']);
  const drop = [...eventsFrom(history, 0)].findLast(({ command }) => command?.name === 'drop')!;
  expect(plainText(sentenceOf(describeEvent(drop)).headline)).toBe(
    'You drop S1’s AppendEntries to S3 as part of “Crash S1”',
  );
});

test('Replicate says why a follower that lost its disk stays behind, until a later term', () => {
  const wipe = { name: 'restart', args: { server: 2, lose: 'all' } } as const;
  const branches = playSteps(manualRun(3, { noop: false }), [elect(1), WRITE, replicate(), crash(2), wipe, WRITE]);
  expect(tryStep(branches, replicate(2))).toMatch(/^S2 has lost entries that it acknowledged/);
  for (const step of [replicate(), elect(3), replicate(2)]) expect(tryStep(branches, step)).toBe('');
  const logs = shownHistory(branches).world.nodes.map(({ server }) => lastIndex(server.persistent.log));
  expect(logs).toEqual([2, 2, 2]);
});

test('a server that may vote twice is asked in the same term', () => {
  const ask = (server: number): StepInput => ({ name: 'campaign', args: { server, via: [3] } });
  const lastSentence = (options: Partial<RunOptions>) =>
    transcriptOf(playSteps(manualRun(5, options), [ask(1), ask(2)])).at(-1);
  expect(lastSentence({ disabledRules: ['votesTwice'] })).toContain('S2 is a candidate in term 1 with a vote from S3');
  expect(lastSentence({})).toContain('S2 is a candidate in term 2 with a vote from S3');
});

test('an election says so if its voters had to stop hearing from their leader', () => {
  const steps = [elect(1), replicate(), elect(2, 3)];
  const silence = 'after the minimum election timeout passes without a heartbeat';
  expect(transcriptOf(playSteps(manualRun(3, { stickiness: true }), steps)).at(-1)).toContain(silence);
  expect(transcriptOf(playSteps(manualRun(3), steps)).at(-1)).not.toContain(silence);
});
