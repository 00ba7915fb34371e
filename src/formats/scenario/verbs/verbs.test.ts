/** What scripts say in a word: each verb does what the word means, by commands alone, or says why it cannot. */
import { describe, expect, test } from 'vitest';
import { eventsFrom } from '../../../history/index.ts';
import { messagesInFlight } from '../../../sim/index.ts';
import type { ScenarioWithHistory } from '../runner/runner.ts';
import { MANUAL_CLUSTER, play, problemsOf } from '../testing/scenarios.ts';
import { VERBS } from './index.ts';

const ELECT = { do: 'elect', server: 'S1', via: ['S2'] } as const;
const WRITE = { do: 'client', target: 'S1', key: 'x', value: '1' } as const;
const TO_S2 = { do: 'replicate', from: 'S1', to: 'S2' } as const;
const CRASH_S2 = { do: 'crash', server: 'S2' } as const;

const happened = ({ history }: ScenarioWithHistory) =>
  [...eventsFrom(history, 0)].flatMap(({ command, envelope }) =>
    command === null
      ? []
      : [envelope === null ? command.name : `${envelope.body.type} ${envelope.from}-${envelope.to}`],
  );
const waiting = ({ history }: ScenarioWithHistory) =>
  messagesInFlight(history.world).map(({ body, from, to }) => `${body.type} ${from}-${to}`);

test.each(VERBS)('$id: one sentence of help, and every parameter has a label', ({ help, params }) => {
  expect(help).toMatch(/^[A-Z].*\.$/);
  for (const { label } of params) expect(label).not.toBe('');
});

describe('elect', () => {
  test('asks those it names and hears them; everything else waits, the first heartbeats too', () => {
    const played = play(MANUAL_CLUSTER, [ELECT], { leader: 'S1', votedFor: { S2: 'S1', S3: null } });
    expect(problemsOf(played)).toEqual([]);
    expect(happened(played)).toEqual(['timeout', 'RequestVoteRequest 1-2', 'RequestVoteResponse 2-1']);
    expect(waiting(played)).toEqual(['RequestVoteRequest 1-3', 'AppendEntriesRequest 1-2', 'AppendEntriesRequest 1-3']);
  });

  test('tries again when its term is used up at a voter, and the failed try stays visible', () => {
    const steps = [ELECT, { do: 'crash', server: 'S1' }, { do: 'elect', server: 'S3', via: ['S2'] }];
    const played = play(MANUAL_CLUSTER, steps, { leader: 'S3', currentTerm: { S3: 2 }, leaders: { 2: 'S3' } });
    expect(problemsOf(played)).toEqual([]);
    expect(happened(played).filter((name) => name === 'timeout')).toHaveLength(3);
  });

  test('one try tells how far behind it is: the second goes beyond any term', () => {
    const initial = { S2: { currentTerm: 900, votedFor: 'S3' } };
    const played = play({ ...MANUAL_CLUSTER, initial }, [ELECT], { currentTerm: { S1: 901 } });
    expect(problemsOf(played)).toEqual([]);
    expect(happened(played).filter((name) => name === 'timeout')).toHaveLength(2);
  });

  test('does not insist where a voter refuses the log', () => {
    const initial = { S2: { currentTerm: 1, log: '1' } };
    const played = play({ ...MANUAL_CLUSTER, initial }, [ELECT]);
    expect(problemsOf(played)).toEqual(['Step 1: S1 does not win the election for term 2 with the votes of S2.']);
  });

  test.each([
    [[CRASH_S2], 'Step 2: S2 is down. Restart it first.'],
    [[{ do: 'pause', server: 'S2' }], 'Step 2: S2 is paused. Resume it first.'],
    [[{ do: 'cut', a: 'S1', b: 'S2' }], 'Step 2: S1’s RequestVote request does not reach S2.'],
    [[{ do: 'cutOneWay', from: 'S2', to: 'S1' }], 'Step 2: No RequestVote reply from S2 reaches S1.'],
    [[ELECT], 'Step 2: S1 is already a leader, so it can’t time out and start an election.'],
  ])('says why it cannot: %j', (before, problem) => {
    expect(problemsOf(play(MANUAL_CLUSTER, [...before, ELECT]))).toEqual([problem]);
  });

  test('a server is no voter of its own, and its own vote is not enough', () => {
    expect(problemsOf(play(MANUAL_CLUSTER, [{ ...ELECT, via: ['S1'] }]))[0]).toContain('S1 always votes for itself');
    expect(problemsOf(play(MANUAL_CLUSTER, [{ ...ELECT, via: [] }]))).toEqual([
      'Step 1: S1 does not win the election for term 1 with only its own vote. List its voters in “via”.',
    ]);
    expect(problemsOf(play({ ...MANUAL_CLUSTER, servers: 1 }, [{ ...ELECT, via: [] }], { leader: 'S1' }))).toEqual([]);
  });

  test('disks write when it is their turn', () => {
    const played = play({ ...MANUAL_CLUSTER, dials: { diskLatency: 10 } }, [ELECT], { leader: 'S1' });
    expect(problemsOf(played)).toEqual([]);
    expect(happened(played).filter((name) => name === 'completeWrite')).toHaveLength(2);
  });

  test('under a running clock all of it is one instant, and the rest is held', () => {
    const played = play({ servers: 3, noop: false }, [{ after: 10, ...ELECT }, { after: 50 }], { leader: 'S1' });
    expect(problemsOf(played)).toEqual([]);
    expect(new Set(played.result.run.commands.map(({ at }) => at))).toEqual(new Set([10_000]));
    expect(waiting(played)).toContain('RequestVoteRequest 1-3');
    expect(played.history.world.nodes[2]!.server.persistent.currentTerm).toBe(0);
  });
});

test('campaign: one try, whatever they answer', () => {
  const campaign = { do: 'campaign', server: 'S3', via: ['S2'] };
  const played = play(MANUAL_CLUSTER, [ELECT, campaign], {
    role: { S1: 'leader', S3: 'candidate' },
    votedFor: { S2: 'S1' },
  });
  expect(problemsOf(played)).toEqual([]);
  expect(happened(played).filter((name) => name === 'timeout')).toHaveLength(2);
});

describe('client', () => {
  test('the request arrives at once, at a follower as well', () => {
    const led = play(MANUAL_CLUSTER, [ELECT, WRITE], { log: { S1: '1', S2: '' }, clients: ['pending'] });
    expect(problemsOf(led)).toEqual([]);
    const refused = play(MANUAL_CLUSTER, [ELECT, { ...WRITE, target: 'S3' }], {
      log: { S1: '', S3: '' },
      refuses: ['LR-1'],
    });
    expect(problemsOf(refused)).toEqual([]);
  });

  test('where nobody is named, whoever leads in the highest term', () => {
    const steps = [ELECT, { do: 'elect', server: 'S3', via: ['S2'] }, { do: 'client', key: 'x', value: '1' }];
    expect(problemsOf(play(MANUAL_CLUSTER, steps, { log: { S1: '', S3: '2' } }))).toEqual([]);
    expect(problemsOf(play(MANUAL_CLUSTER, [{ do: 'client', key: 'x', value: '1' }]))).toEqual([
      'Step 1: There is no leader to write to. Elect one first, or set “target”.',
    ]);
  });
});

describe('replicate', () => {
  test('needed after an election even where the entry is: matchIndex starts at 0 (EL-5)', () => {
    const again = [{ do: 'crash', server: 'S1' }, { do: 'restart', server: 'S1' }, ELECT, TO_S2];
    const played = play(MANUAL_CLUSTER, [ELECT, WRITE, TO_S2, ...again], {
      matchIndex: { S1: { S2: 1, S3: 0 } },
      nextIndex: { S1: { S2: 2 } },
      mismatches: { S2: 0 },
    });
    expect(problemsOf(played)).toEqual([]);
  });

  test('goes on after each refusal', () => {
    const initial = { S1: { currentTerm: 1, log: '1 1 1 1' } };
    for (const [fastBacktrack, mismatches] of [
      [false, { S2: 4 }],
      [true, { S2: 1 }],
    ] as const) {
      const played = play({ ...MANUAL_CLUSTER, initial, fastBacktrack }, [ELECT, TO_S2], {
        log: { S2: '1 1 1 1' },
        mismatches,
      });
      expect(problemsOf(played)).toEqual([]);
    }
  });

  test('tells the commitIndex of now, with a message of its own where none on the way does', () => {
    const played = play(MANUAL_CLUSTER, [ELECT, WRITE, TO_S2, TO_S2], { commitIndex: { S1: 1, S2: 1, S3: 0 } });
    expect(problemsOf(played)).toEqual([]);
    // What was sent to S3 is still on its way, and does not tell.
    const late = play(MANUAL_CLUSTER, [ELECT, WRITE, TO_S2, { ...TO_S2, to: 'S3' }], { commitIndex: { S3: 1 } });
    expect(problemsOf(late)).toEqual([]);
  });

  test('up to an index, where a message ends there', () => {
    const one = { ...MANUAL_CLUSTER, maxEntries: 1 };
    const steps = [ELECT, WRITE, WRITE, WRITE, { ...TO_S2, upto: 2 }];
    expect(problemsOf(play(one, steps, { log: { S2: '1 1' }, commitIndex: { S1: 2 } }))).toEqual([]);
    expect(problemsOf(play(MANUAL_CLUSTER, steps, { log: { S2: '1 1' } }))).toEqual([]);
    const preset = { ...MANUAL_CLUSTER, initial: { S1: { currentTerm: 1, log: '1 1 1' } } };
    expect(problemsOf(play(preset, [ELECT, { ...TO_S2, upto: 2 }]))[0]).toContain('maxEntries');
  });

  test.each([
    [[], 'Step 1: S1 is not a leader, so it cannot send entries.'],
    [[ELECT, CRASH_S2], 'Step 3: S2 is down. Restart it first.'],
    [[ELECT, { do: 'cut', a: 'S1', b: 'S2' }], 'Step 3: S1’s messages do not reach S2.'],
    [[ELECT, { do: 'cutOneWay', from: 'S2', to: 'S1' }], 'Step 3: No reply from S2 reaches S1.'],
    [[ELECT, { do: 'elect', server: 'S3', via: ['S2'] }], 'Step 3: S1 is not a leader, so it cannot send entries.'],
  ])('says why it cannot: %j', (before, problem) => {
    expect(problemsOf(play(MANUAL_CLUSTER, [...before, TO_S2]))).toEqual([problem]);
  });
});

test('deliverAll: until nothing is on its way, and disks have written', () => {
  const cluster = { ...MANUAL_CLUSTER, dials: { diskLatency: 10 } };
  const played = play(cluster, [ELECT, WRITE, { do: 'deliverAll' }], {
    log: { S1: '1', S2: '1', S3: '1' },
    clients: ['done'],
  });
  expect(problemsOf(played)).toEqual([]);
  expect(waiting(played)).toEqual([]);
  expect(problemsOf(play(cluster, [ELECT, CRASH_S2, { do: 'deliverAll' }]))).toEqual([]);
});

test('loseAll: what one server has sent, and nothing else', () => {
  const played = play(MANUAL_CLUSTER, [ELECT, { do: 'timeout', server: 'S3' }, { do: 'loseAll', from: 'S1' }]);
  expect(problemsOf(played)).toEqual([]);
  expect(waiting(played)).toEqual(['RequestVoteRequest 3-1', 'RequestVoteRequest 3-2']);
});

/** S1 leads S2 alone, and both have applied ten entries of which S3 has none. */
const TEN = [
  ELECT,
  { do: 'cut', a: 'S1', b: 'S3' },
  ...Array.from({ length: 10 }, () => WRITE),
  TO_S2,
  { do: 'loseAll', from: 'S1' },
];
const SNAPSHOT = { do: 'snapshot', server: 'S1', upto: 8 } as const;
const HEAL = { do: 'healAll' } as const;

describe('snapshot', () => {
  test('stands for the entries up to an index, or for all that is applied', () => {
    const upto = play(MANUAL_CLUSTER, [...TEN, SNAPSHOT], { lastIncludedIndex: { S1: 8, S2: 0 }, log: { S1: '1 1' } });
    expect(problemsOf(upto)).toEqual([]);
    const all = play(MANUAL_CLUSTER, [...TEN, { do: 'snapshot', server: 'S1' }], { lastIncludedIndex: { S1: 10 } });
    expect(problemsOf(all)).toEqual([]);
  });

  test('is on disk when the next step begins', () => {
    const steps = [...TEN, SNAPSHOT, { do: 'crash', server: 'S1' }];
    const played = play({ ...MANUAL_CLUSTER, dials: { diskLatency: 10 } }, steps, { lastIncludedIndex: { S1: 8 } });
    expect(problemsOf(played)).toEqual([]);
  });

  test.each([
    [[ELECT, SNAPSHOT], 'Step 2: S1 can’t take a snapshot because it hasn’t applied any entries yet.'],
    [
      [...TEN, { ...SNAPSHOT, upto: 11 }],
      'Step 15: S1 has applied entries only up to index 10, so its snapshot can’t include entry 11.',
    ],
    [[...TEN, SNAPSHOT, SNAPSHOT], 'Step 16: S1’s snapshot already covers the log up to index 8.'],
    [[CRASH_S2, { ...SNAPSHOT, server: 'S2' }], 'Step 2: S2 is down. Restart it first.'],
  ])('says why it cannot: %#', (steps, problem) => {
    expect(problemsOf(play(MANUAL_CLUSTER, steps))).toEqual([problem]);
  });
});

describe('replicate, where the next entry is gone', () => {
  test('sends the snapshot part by part, and then what follows it', () => {
    const played = play(MANUAL_CLUSTER, [...TEN, SNAPSHOT, HEAL, { ...TO_S2, to: 'S3' }], {
      lastIncludedIndex: { S3: 8 },
      log: { S3: '1 1' },
      commitIndex: { S3: 10 },
      store: { S3: { x: '1' } },
      fires: ['SN-3', 'SN-8'],
    });
    expect(problemsOf(played)).toEqual([]);
    expect(happened(played).filter((name) => name === 'InstallSnapshotRequest 1-3')).toHaveLength(4);
  });

  test('says that no less than the snapshot can be sent', () => {
    expect(problemsOf(play(MANUAL_CLUSTER, [...TEN, SNAPSHOT, HEAL, { ...TO_S2, to: 'S3', upto: 5 }]))).toEqual([
      'Step 17: S1 has compacted its log through index 8, so it cannot stop at index 5.',
    ]);
  });
});

describe('elect, where voters are asked first or are loyal', () => {
  const LED = [ELECT, TO_S2];
  const S3 = { do: 'elect', server: 'S3', via: ['S2'] } as const;
  const MISS = { do: 'silence', server: 'S2' } as const;

  test('asks for pre-votes before votes, and for no votes without a majority', () => {
    const cluster = { ...MANUAL_CLUSTER, preVote: true };
    const played = play(cluster, [ELECT], { leader: 'S1' });
    expect(problemsOf(played)).toEqual([]);
    expect(happened(played).slice(1)).toEqual([
      'PreVoteRequest 1-2',
      'PreVoteResponse 2-1',
      'RequestVoteRequest 1-2',
      'RequestVoteResponse 2-1',
    ]);
    const alone = play(cluster, [{ do: 'campaign', server: 'S3', via: [] }], {
      role: { S3: 'preCandidate' },
      currentTerm: { S3: 0 },
    });
    expect(problemsOf(alone)).toEqual([]);
  });

  test.each([{ preVote: true }, { stickiness: true }])('says what keeps a voter: %j', (options) => {
    const cluster = { ...MANUAL_CLUSTER, ...options };
    expect(problemsOf(play(cluster, [...LED, S3]))).toEqual([
      'Step 3: S3 does not win the election for term 2 with the votes of S2. A server that recently heard from a leader does not vote for another candidate. First use “expireMinTimeout” on S2.',
    ]);
    expect(problemsOf(play(cluster, [...LED, MISS, S3], { leader: 'S3' }))).toEqual([]);
  });
});

test('a transfer: the successor is brought level, told to lead, and elected', () => {
  const steps = [ELECT, WRITE, { do: 'transfer', server: 'S1', to: 'S3' }, { do: 'deliverAll' }];
  const etcd = { servers: 3, clock: 'manual', preset: 'etcd' } as const;
  expect(problemsOf(play(etcd, steps, { leader: 'S3', leaders: { 2: 'S3' }, fires: ['LT-3'] }))).toEqual([]);
  const down = play(etcd, [ELECT, CRASH_S2, { do: 'transfer', server: 'S1', to: 'S2' }]);
  expect(problemsOf(down)).toEqual(['Step 3: S2 is down. Restart it first.']);
});

describe('the members change', () => {
  // Two leaders in turn, each of whom has changed them alone: their majorities need not meet.
  test('an entry that changes them reaches those alone that the script names', () => {
    const steps = [
      { do: 'elect', server: 'S1', via: 'S2 S3' },
      { do: 'remove S2', expect: { goesBy: { S1: 'S1 S3 S4', S2: 'S1-S4', S3: 'S1-S4' } } },
      { do: 'elect', server: 'S2', via: 'S3 S4' },
      { do: 'remove S1', leader: 'S2' },
      { do: 'replicate', from: 'S2', to: 'S4', expect: { goesBy: { S3: 'S1-S4', S4: 'S2-S4' } } },
      { do: 'deliver', message: { type: 'RequestVote', from: 'S2', to: 'S1' } },
      { do: 'elect', server: 'S1', via: 'S3' },
    ];
    const cluster = { ...MANUAL_CLUSTER, servers: 4 };
    const bug = play({ ...cluster, unsafe: 'changesBeforeCommit' }, steps, { breaks: 'leaderCompleteness' });
    expect(problemsOf(bug)).toEqual([]);
    const [first] = problemsOf(play(cluster, steps, { holds: 'leaderCompleteness' }));
    expect(first).toMatch(/^Step 2: S1’s configuration: expected/);
  });

  test.each([true, false])('a new server catches up message by message, by hand: %s', (isManual) => {
    const to = (server: string) => ({ do: 'replicate', from: 'S1', to: server });
    const steps = [
      { do: 'elect', server: 'S1', via: 'S2' },
      to('S2'),
      { do: 'add S4', expect: { members: 'S1-S3' } },
      to('S4'),
      { do: 'loseAll', from: 'S1' },
      to('S4'),
      { do: 'elect', server: 'S4', via: ['S2', 'S3'] },
    ];
    const cluster = { servers: 3, clock: isManual ? 'manual' : 'auto' };
    const played = play(cluster, steps, { leader: 'S4', members: 'S1-S4', goesBy: { S4: 'S1-S4', S2: 'S1-S3' } });
    expect(problemsOf(played)).toEqual([]);
  });
});
