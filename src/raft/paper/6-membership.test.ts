/** Changing the members one at a time (diss. §4.1 to §4.4), with the rule that was found missing in 2015. */
import { describe, expect, test } from 'vitest';
import { configurationOf, defaultOptions, type Input, type Server, serverFromSpec, step } from '../index.ts';
import { appendEntriesResponse } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { formatTestConfiguration } from '../testing/logs.ts';
import {
  requestVoteInput,
  ELECTION_TIMEOUT,
  factsOf,
  firedOf,
  follower,
  from,
  leader,
  messagesOf,
  appendEntriesInput,
  setsTimer,
} from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
const wants = (...voters: number[]): Input => ({ type: 'changeMembers', voters, learners: [] });
const members = (server: Server) => formatTestConfiguration(configurationOf(server, options));
const acknowledges = (id: number, index: number): Input => from(id, appendEntriesResponse(1, true, index, index, 0, 0));

/** S1 leads, and has committed its first entry with S2. */
function led(servers = 3, newcomers = 1, given: Partial<typeof options> = {}): Cluster {
  const cluster = new Cluster({ servers, newcomers, options: given });
  const others = cluster.options.voters.filter((id) => id > 1);
  cluster.elect(1, ...others);
  cluster.settle();
  cluster.client(1);
  cluster.settle();
  return cluster;
}

describe('a change', () => {
  test('MC-1: of one voter is a single entry; every server goes by it as soon as it has it', () => {
    const cluster = led();
    cluster.changeMembers(1, [1, 2, 3, 4]);
    cluster.settle();
    expect(cluster.ids.map((id) => cluster.members(id))).toEqual(Array(4).fill('1 2 3 4'));
    cluster.changeMembers(1, [1, 3, 4]);
    cluster.settle();
    // S2 is not told.
    expect(cluster.ids.map((id) => cluster.members(id))).toEqual(['1 3 4', '1 2 3 4', '1 3 4', '1 3 4']);
    expect(cluster.log(1)).toBe('1 1 1');
  });

  test('MC-2: counts before it is committed, and no more when its entry is taken back', () => {
    const s2 = serverFromSpec({ id: 2, currentTerm: 1, log: [1, { term: 1, voters: [1, 2] }] }, options);
    expect(members(s2)).toBe('1 2');
    const replaced = step(s2, appendEntriesInput(3, 2, '1 2', { first: 2 }), options);
    expect(firedOf(replaced)).toContain('AE-3');
    expect(members(replaced.server)).toBe('1 2 3');
  });

  test('MC-2: falls back to the change before, and to the snapshot when that has it', () => {
    const log = [1, { term: 1, voters: [1, 2, 3, 4] }, 1, { term: 1, voters: [1, 2, 3] }];
    const s2 = serverFromSpec({ id: 2, currentTerm: 1, log, commitIndex: 3 }, options);
    const without4 = appendEntriesInput(3, 2, '1 1 1 2', { first: 4 });
    expect([s2, step(s2, without4, options).server].map(members)).toEqual(['1 2 3', '1 2 3 4']);
    const compacted = step(s2, { type: 'compact', index: 3, data: '' }, options).server;
    expect([compacted, step(compacted, without4, options).server].map(members)).toEqual(['1 2 3', '1 2 3 4']);
  });

  test('MC-3: is committed by the new members: of four, three must have it', () => {
    const given = { id: 1, role: 'leader', currentTerm: 1, log: [1, { term: 1, voters: [1, 2, 3, 4] }] } as const;
    const s1 = serverFromSpec({ ...given, commitIndex: 1, matchIndex: { 2: 1, 3: 1, 4: 1 } }, options);
    const two = step(s1, acknowledges(4, 2), options);
    expect(factsOf(two, 'CM-1')).toEqual({ index: 2, copies: 2, needed: 3 });
    expect(step(two.server, acknowledges(2, 2), options).server.volatile.commitIndex).toBe(2);
  });

  test('MC-4: waits until the one before is committed', () => {
    const cluster = led(5, 0);
    cluster.changeMembers(1, [1, 2, 3, 4]);
    cluster.changeMembers(1, [1, 2, 3]);
    expect(cluster.history.at(-1)!.fired).toContainEqual(
      expect.objectContaining({ rule: 'MC-4', verdict: 'refused', facts: { index: 2, commitIndex: 1 } }),
    );
    expect(cluster.members(1)).toBe('1 2 3 4');
    cluster.settle();
    expect(cluster.members(1)).toBe('1 2 3');
  });

  test('MC-5: waits until its leader has committed an entry of its own term', () => {
    const cluster = new Cluster({ servers: 3, logs: ['1', '1', '1'] });
    cluster.elect(1, 2);
    cluster.settle();
    cluster.changeMembers(1, [1, 2]);
    cluster.settle();
    expect(cluster.members(1)).toBe('1 2 3');
    cluster.client(1);
    cluster.settle();
    expect(cluster.members(1)).toBe('1 2');
  });

  test('EL-6, MC-5: the no-op of a new leader sees to that', () => {
    const cluster = new Cluster({ servers: 3, options: { noop: true } });
    cluster.elect(1, 2);
    cluster.changeMembers(1, [1, 2]);
    expect(cluster.members(1)).toBe('1 2 3');
    cluster.settle();
    expect(cluster.members(1)).toBe('1 2');
  });

  test('MC-6: is asked of the leader; who is none says who leads, and of what is so already nothing comes', () => {
    const s2 = follower({ id: 2, leaderId: 1 });
    const elsewhere = step(s2, wants(1, 2), options);
    expect(elsewhere).toMatchObject({ server: s2, effects: [] });
    expect(factsOf(elsewhere, 'MC-6')).toEqual({ leaderId: 1 });
    const s1 = leader(options, { log: '1', commitIndex: 1 });
    for (const voters of [[], [1, 2, 3], [3, 2, 1, 1]]) {
      expect(step(s1, wants(...voters), options)).toMatchObject({ server: s1, effects: [] });
    }
  });

  test('MC-6, LT-1: waits while leadership changes hands, and is made when it has not', () => {
    const cluster = led(4, 0);
    cluster.crash(2);
    cluster.transfer(1, 2);
    cluster.changeMembers(1, [1, 3, 4]);
    cluster.settle();
    expect(cluster.members(1)).toBe('1 2 3 4');
    cluster.timeout(1);
    cluster.settle();
    expect(cluster.members(1)).toBe('1 3 4');
  });

  test('MC-11: servers answer every request, whether or not its sender is a member', () => {
    const log = [1, { term: 1, voters: [1, 2] }];
    const s2 = serverFromSpec({ id: 2, currentTerm: 1, log, commitIndex: 2 }, options);
    expect(messagesOf(step(s2, requestVoteInput(3, 2, '1 1'), options))).toMatchObject([{ voteGranted: true }]);
    expect(messagesOf(step(s2, appendEntriesInput(3, 2, '1 1', { first: 3 }), options))).toMatchObject([
      { success: true },
    ]);
  });
});

describe('a server that is removed', () => {
  test('MC-8: is sent nothing more, and its late answers set nothing off', () => {
    const cluster = led();
    cluster.client(1);
    cluster.deliver(1, 3);
    cluster.changeMembers(1, [1, 2]);
    const toS3 = cluster.inFlight.filter(({ to }) => to === 3);
    expect(toS3).toEqual([]);
    cluster.deliver(3, 1);
    expect(cluster.history.at(-1)!.fired).toMatchObject([{ rule: 'MC-8', verdict: 'refused', facts: { server: 3 } }]);
    cluster.heartbeat(1);
    expect(cluster.inFlight.some(({ to }) => to === 3)).toBe(false);
  });

  test('MC-8, PS-6: that is added again by the same leader counts for nothing that it had before', () => {
    const cluster = led();
    cluster.changeMembers(1, [1, 2]);
    cluster.settle();
    cluster.join(3);
    cluster.changeMembers(1, [1, 2], [3]);
    expect(cluster.server(1).volatile.role).toMatchObject({ matchIndex: [0, 3, 2, 0] });
    cluster.settle();
    expect(cluster.log(3)).toBe(cluster.log(1));
  });

  test('MC-9: and leads goes on until that is committed, without counting itself', () => {
    const cluster = led();
    cluster.changeMembers(1, [2, 3]);
    cluster.talk(1, 2);
    // S1 and S2 have it, but it takes two of S2 and S3.
    expect(cluster.server(1).volatile.commitIndex).toBe(1);
    expect(cluster.isLeader(1)).toBe(true);
    cluster.talk(1, 3);
    expect(cluster.server(1).volatile.commitIndex).toBe(2);
    expect(cluster.isLeader(1)).toBe(false);
    // It does not come back: it has no election timer, and would not stand if one ran out.
    expect(firedOf(step(cluster.server(1), ELECTION_TIMEOUT, cluster.options))).toEqual(['LN-1!']);
  });

  test.each([
    ['removed', []],
    ['a learner from now on', [1]],
  ])('MC-10: stands for election until that is committed, and is needed: one of two that is %s', (_, learners) => {
    const cluster = led(2);
    cluster.changeMembers(1, [2], learners);
    cluster.take(() => true);
    cluster.crash(1);
    cluster.restart(1);
    // S2 has not heard of it, and cannot win: S1 has one entry more.
    cluster.timeout(2);
    cluster.settle();
    expect(cluster.isLeader(2)).toBe(false);
    for (let tries = 0; tries < 2; tries++) cluster.timeout(1);
    expect(cluster.isLeader(1)).toBe(false);
    cluster.settle();
    expect(cluster.isLeader(1)).toBe(true);
    cluster.client(1);
    cluster.settle();
    expect([cluster.isLeader(1), cluster.members(2)]).toEqual([false, cluster.members(1)]);
    cluster.timeout(2);
    expect(cluster.isLeader(2)).toBe(true);
  });

  test.each([
    ['deposes the leader', {}, 2],
    ['is ignored by loyal voters', { stickiness: true, checkQuorum: true }, 1],
    ['asks in vain with PreVote', { preVote: true, checkQuorum: true }, 1],
  ])('MC-12: hears no leader, stands for election, and %s', (_, extensions, term) => {
    const cluster = led(4, 0, extensions);
    cluster.changeMembers(1, [1, 2, 3]);
    cluster.settle();
    cluster.silence(4);
    cluster.timeout(4);
    cluster.settle();
    expect(cluster.server(1).persistent.currentTerm).toBe(term);
    expect(cluster.isLeader(1)).toBe(term === 1);
  });
});

describe('a new server', () => {
  test('MC-13: belongs to no cluster and waits, until a leader has told it of one', () => {
    const cluster = led();
    expect(cluster.members(4)).toBe('');
    cluster.timeout(4);
    expect(cluster.server(4).persistent.currentTerm).toBe(0);
    cluster.changeMembers(1, [1, 2, 3, 4]);
    cluster.settle();
    const told = cluster.history.find(({ server, after }) => server === 4 && after.persistent.log.change != null)!;
    expect(setsTimer({ ...told, server: told.after }, 'election')).toBe(true);
  });

  test('MC-13: a cluster may begin with a single server and grow', () => {
    const cluster = new Cluster({ servers: 1, newcomers: 2 });
    cluster.timeout(1);
    cluster.client(1);
    for (const voters of [
      [1, 2],
      [1, 2, 3],
    ]) {
      cluster.changeMembers(1, voters);
      cluster.settle();
    }
    cluster.crash(1);
    cluster.elect(3, 2);
    expect(cluster.members(3)).toBe('1 2 3');
  });

  test('MC-13, SN-1: its snapshot says who the members were when its entries were made', () => {
    const cluster = led();
    cluster.changeMembers(1, [1, 2, 3], [4]);
    cluster.settle();
    cluster.heartbeat(1);
    cluster.settle();
    cluster.compact(4, 1);
    expect(cluster.server(4).persistent.log.base.lastConfig).toMatchObject({ voters: [1, 2, 3] });
  });

  test('MC-14: takes the place of a dead one: first it is added, then the other removed', () => {
    const lives = (...changes: number[][]) => {
      const cluster = led();
      cluster.crash(3);
      for (const voters of changes) {
        cluster.changeMembers(1, voters);
        cluster.settle();
      }
      // One more dies on the way.
      cluster.crash(2);
      const request = cluster.client(1);
      cluster.settle();
      return cluster.answers.get(request)?.status === 'applied';
    };
    expect(lives([1, 2, 3, 4], [1, 2, 4])).toBe(true);
    // Removed first, there are only two, and none of them may fail.
    expect(lives([1, 2])).toBe(false);
  });
});
