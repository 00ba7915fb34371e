import { describe, expect, test } from 'vitest';
import { scene, makeServer, sceneServers } from '../../../testing/scene.ts';
import type { ServerState } from '../../../store/index.ts';
import { serverStatusLines, snapshotInFlightTo, type StageCluster, partitionSideLine } from './status-lines.ts';

const { network, logs } = scene;
const cluster = (changes: Partial<StageCluster> = {}): StageCluster => ({ ...scene, ...changes });
const cutOff = (cuts: StageCluster['network']['cuts']): StageCluster['network'] => ({ ...network, cuts });
const line = (id: number, of: StageCluster = cluster()) => serverStatusLines(of.servers[id]!, of)[0][0];
const open = (...changed: ReturnType<typeof makeServer>[]) =>
  cluster({
    network: cutOff([]),
    servers: [sceneServers[0]!, ...[1, 2, 3, 4, 5].map((id) => changed.find((one) => one.id === id) ?? makeServer(id))],
  });

test('each server of the cut cluster says what matters at it', () => {
  expect([1, 2, 3, 4, 5].map((id) => line(id))).toEqual([
    'stale, no new commits',
    'following S1',
    'voted for S4',
    'has 1 vote, needs 3',
    'still in term 3',
  ]);
});

test('a leader tells its commitIndex, or on how many servers the newest entry is', () => {
  const leader = { role: 'leader', matchIndex: [0, 5, 5, 5, 5, 5] } as const;
  expect(line(1, open(makeServer(1, leader)))).toBe('commitIndex 5');
  const ahead = makeServer(1, { ...leader, lastIndex: 6 });
  const [second, third] = [makeServer(2, { lastIndex: 6 }), makeServer(3, { lastIndex: 6 })];
  expect(line(1, open(ahead, second))).toBe('entry 6: 2 of 3 replicas');
  const more = { ...logs, rows: logs.rows.with(3, logs.rows[2]!) };
  expect(line(1, { ...open(ahead, second, third), logs: more })).toBe('needs replies for entry 6');
});

test('copies of an older term are not enough: the leader needs an entry of its own', () => {
  const inherits = makeServer(1, { role: 'leader', currentTerm: 4, lastIndex: 6 });
  expect(line(1, open(inherits))).toBe('needs an entry from its term');
  expect(line(1, { ...open(inherits), unsafe: ['commitsByCount'] })).toBe('entry 6: 1 of 3 replicas');
});

test('a leader that everybody hears and nobody can answer can commit nothing new', () => {
  const led = open(makeServer(1, { role: 'leader' }));
  const deaf = [2, 3, 4].map((id) => [id, 1] as const);
  expect(line(1, { ...led, network: cutOff(deaf) })).toBe('no new commits');
});

test('a leader without a majority in reach can commit nothing new', () => {
  const down = [2, 3, 4].map((id) => makeServer(id, { status: 'down' }));
  expect(line(1, open(makeServer(1, { role: 'leader' }), ...down))).toBe('no new commits');
});

test('a leader of a majority stays one while a minority side counts its terms up', () => {
  const led = cluster({
    network: cutOff([1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const]))),
    servers: [
      sceneServers[0]!,
      makeServer(1, { role: 'candidate', currentTerm: 9 }),
      makeServer(2, { currentTerm: 9 }),
      makeServer(3, { role: 'leader', currentTerm: 3, commitIndex: 5, lastIndex: 5 }),
      makeServer(4, { currentTerm: 3 }),
      makeServer(5, { currentTerm: 3 }),
    ],
  });
  expect(line(3, led)).toBe('commitIndex 5');
  expect(partitionSideLine([3, 4, 5], led)).toBe('S3 is the leader and can commit');
});

test('a follower whose leader crashed no longer hears it', () => {
  expect(line(2, open(makeServer(1, { role: 'leader', status: 'down' })))).toBe('lost contact with S1');
});

test('a follower that knows nobody waits', () => {
  expect(line(2, open(makeServer(2, { leaderId: 0, votedFor: 0 })))).toBe('waiting for a leader');
});

describe('beyond Figure 2', () => {
  const lines = (id: number, of: StageCluster, around: Parameters<typeof serverStatusLines>[2] = {}) =>
    serverStatusLines(of.servers[id]!, of, around).map(([longest = '']) => longest);
  const leader = { role: 'leader', matchIndex: [0, 5, 5, 5, 5, 5] } as const;

  test('who asks first says before which term', () => {
    expect(line(5, open(makeServer(5, { role: 'preCandidate' })))).toBe('PreVote for term 4');
  });

  test('a leader that counts who answers says it, and entries that wait come first', () => {
    const counting = open(makeServer(1, leader));
    expect(lines(1, counting, { heard: 4, lines: 2 })).toEqual(['heard from 4 of 5', 'recently, needs 3']);
    expect(lines(1, counting, { heard: 4 })).toEqual(['4 of 5 active, needs 3', '']);
    const writing = open(makeServer(1, { ...leader, lastIndex: 6 }));
    expect(lines(1, writing, { heard: 4, lines: 2 })).toEqual(['entry 6: 1 of 3 replicas', '4 of 5 active, needs 3']);
  });

  test('a count that has just begun does not read as a lost majority, unless the majority is lost', () => {
    const healthy = open(makeServer(1, leader));
    expect(lines(1, healthy, { heard: 1 })).toEqual(['quorum check: 1 of 5 so far', '']);
    expect(lines(1, healthy, { heard: 2, lines: 2 })).toEqual(['checking its quorum', '2 of 5 so far']);
    const deaf = { ...healthy, network: cutOff([2, 3, 4, 5].map((id) => [id, 1])) };
    expect(lines(1, deaf, { heard: 1 })).toEqual(['1 of 5 active, needs 3', '']);
  });

  test('a leader says to whom it hands over, and where its log begins', () => {
    expect(lines(1, open(makeServer(1, { ...leader, transferee: 2 })))).toEqual(['transferring to S2', '']);
    expect(lines(1, open(makeServer(1, { ...leader, snapshotIndex: 3 })))).toEqual([
      'commitIndex 5',
      'log starts at index 4',
    ]);
  });

  test('a loyal follower says whom it ignores', () => {
    expect(lines(2, open(makeServer(1, leader)), { ignores: [4, 5] })).toEqual(['following S1', 'ignoring S4, S5']);
  });

  test('a follower says which snapshot it gets, or what it has where that is told already', () => {
    const sending = [{ to: 2, last: 3, part: 2, of: 4, size: 10 }];
    const behind = { lastIndex: 1, receiving: { last: 3, size: 10 } };
    const sent = open(makeServer(1, { ...leader, sending }), makeServer(2, behind));
    expect(line(2, sent)).toBe('receiving chunk 2 of 4');
    expect(lines(2, sent, { lines: 2 })[0]).toBe('receiving snapshot 1–3');
    expect(lines(2, sent, { note: { isBrief: true } })[0]).toBe('receiving snapshot 1–3');
    expect(lines(2, sent, { note: { isBrief: false } })[0]).toBe('log ends at index 1');
    expect(snapshotInFlightTo(sent.servers[2]!, sent)).toMatchObject({ arrived: 1, of: 4 });
    expect(snapshotInFlightTo(sent.servers[3]!, sent)).toBeUndefined();
  });
});

test('where half is enough, half elects and commits', () => {
  const four = sceneServers.slice(0, 5).map((one): ServerState => ({ ...one, role: 'follower' }));
  const halfways = [1, 2].flatMap((a) => [3, 4].map((b) => [a, b] as const));
  const halves = cluster({ servers: four, size: 4, network: cutOff(halfways) });
  expect(partitionSideLine([3, 4], halves)).toBe('cannot elect a leader');
  expect(partitionSideLine([3, 4], { ...halves, unsafe: ['halfIsEnough'] })).toBe('can elect a leader and commit');
  const asking = { ...halves, servers: four.with(3, makeServer(3, { role: 'candidate', votes: [0, 0, 0, 1, 0] })) };
  expect(line(3, asking)).toBe('has 1 vote, needs 3');
  expect(line(3, { ...asking, unsafe: ['halfIsEnough'] })).toBe('has 1 vote, needs 2');
});

describe('a side of a partition counts by the configurations of its own servers', () => {
  const of = (...voters: number[]) => ({ voters, outgoing: [], learners: [] });
  const all = of(1, 2, 3, 4, 5);
  /** S1 and S2 use a smaller configuration than the other side. */
  const members = {
    ...scene.members,
    now: all,
    configurationByServer: [-1, 1, 1, 0, 0, 0],
    known: [
      { index: 0, configuration: all },
      { index: 5, configuration: of(1, 2) },
    ],
  };

  test('a leader with a majority of its own configuration can commit', () => {
    expect(partitionSideLine([1, 2], cluster({ members }))).toBe('S1 is the leader and can commit');
  });
  test('a follower with such a majority can be elected', () => {
    const followers = sceneServers.with(1, makeServer(1)).with(2, makeServer(2));
    expect(partitionSideLine([1, 2], cluster({ members, servers: followers }))).toBe('can elect a leader and commit');
  });
});

test('the sides of a partition say what they can do now', () => {
  expect(partitionSideLine([1, 2], cluster())).toBe('S1 is still a leader but cannot commit new entries');
  expect(partitionSideLine([3, 4, 5], cluster())).toBe('can elect a leader and commit');
  const crashed = cluster({
    servers: sceneServers.map((one, id) => (id === 3 ? makeServer(3, { status: 'down' }) : one)),
  });
  expect(partitionSideLine([3, 4, 5], crashed)).toBe('needs 1 more running server');
  const split = [...cluster().network.cuts, [3, 4], [4, 5], [5, 3]] as const;
  expect(partitionSideLine([3, 4, 5], cluster({ network: cutOff(split) }))).toBe('cannot elect a leader');
  const led = cluster({
    servers: sceneServers.map((one, id) => (id === 4 ? makeServer(4, { role: 'leader', currentTerm: 4 }) : one)),
  });
  expect(partitionSideLine([3, 4, 5], led)).toBe('S4 is the leader and can commit');
});
