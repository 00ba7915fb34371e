/**
 * Tests single-server membership changes (diss. §4.1 to §4.4), including Ongaro's 2015 safety fix (MC-5).
 *
 * A log is written as the term of each entry: '1 1 2'. Per-server arrays are indexed by server id, so slot 0 is unused.
 * Ids such as MC-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, type Input, type Server, serverFromSpec, step } from '../index.ts';
import { appendEntriesSuccess } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { formatTestConfiguration } from '../testing/logs.ts';
import {
  requestVoteInput,
  ELECTION_TIMEOUT,
  reportedFacts,
  reportedRules,
  follower,
  messageFrom,
  leader,
  sentMessagesOf,
  appendEntriesInput,
  setsTimer,
} from '../testing/servers.ts';
import { lastConfigurationEntry } from '../core/log.ts';
import { configurationOf } from '../core/configuration.ts';

const options = { ...defaultOptions(3), noop: false };
const changeTo = (...voters: number[]): Input => ({ type: 'changeMembers', voters, learners: [] });
const members = (server: Server) => formatTestConfiguration(configurationOf(server, options));
const ackFrom = (id: number, index: number): Input =>
  messageFrom(id, appendEntriesSuccess({ term: 1, prevLogIndex: index, matchIndex: index }));

/** Returns a cluster in which S1 is the leader and has committed one entry. `newServers` are not members yet. */
function createCluster(servers = 3, newServers = 1, overrides: Partial<typeof options> = {}): Cluster {
  const cluster = new Cluster({ servers, newServers, options: overrides });
  const others = cluster.options.voters.filter((id) => id > 1);
  cluster.elect(1, { voters: others });
  cluster.deliverUntilIdle();
  cluster.sendWrite(1);
  cluster.deliverUntilIdle();
  return cluster;
}

describe('a membership change', () => {
  test('MC-1: adding or removing one voter takes a single entry, which each server uses as soon as it has it', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [1, 2, 3, 4] });
    cluster.deliverUntilIdle();
    expect(cluster.ids.map((id) => cluster.configurationText(id))).toEqual(Array(4).fill('1 2 3 4'));
    cluster.changeMembers(1, { voters: [1, 3, 4] });
    cluster.deliverUntilIdle();
    // S2 was removed, so it never receives the entry.
    expect(cluster.ids.map((id) => cluster.configurationText(id))).toEqual(['1 3 4', '1 2 3 4', '1 3 4', '1 3 4']);
    expect(cluster.logTerms(1)).toBe('1 1 1');
  });

  test('MC-2: a configuration takes effect before it is committed, and is reverted if its entry is deleted', () => {
    const s2 = serverFromSpec({ id: 2, currentTerm: 1, log: [1, { term: 1, voters: [1, 2] }] }, options);
    expect(members(s2)).toBe('1 2');
    const afterOverwrite = step(s2, appendEntriesInput({ from: 3, term: 2, leaderLog: '1 2', firstIndex: 2 }), options);
    expect(reportedRules(afterOverwrite)).toContain('AE-3');
    expect(members(afterOverwrite.server)).toBe('1 2 3');
  });

  test('MC-2: deleting a configuration entry restores the previous configuration, from the log or the snapshot', () => {
    const log = [1, { term: 1, voters: [1, 2, 3, 4] }, 1, { term: 1, voters: [1, 2, 3] }];
    const s2 = serverFromSpec({ id: 2, currentTerm: 1, log, commitIndex: 3 }, options);
    const overwriteEntry4 = appendEntriesInput({ from: 3, term: 2, leaderLog: '1 1 1 2', firstIndex: 4 });
    expect([s2, step(s2, overwriteEntry4, options).server].map(members)).toEqual(['1 2 3', '1 2 3 4']);
    const compactedServer = step(s2, { type: 'compact', index: 3, data: '' }, options).server;
    expect([compactedServer, step(compactedServer, overwriteEntry4, options).server].map(members)).toEqual([
      '1 2 3',
      '1 2 3 4',
    ]);
  });

  test('MC-3: the entry that adds a fourth voter needs three replicas to commit', () => {
    const spec = { id: 1, role: 'leader', currentTerm: 1, log: [1, { term: 1, voters: [1, 2, 3, 4] }] } as const;
    const s1 = serverFromSpec({ ...spec, commitIndex: 1, matchIndex: { 2: 1, 3: 1, 4: 1 } }, options);
    const afterTwoReplicas = step(s1, ackFrom(4, 2), options);
    expect(reportedFacts(afterTwoReplicas, 'CM-1')).toEqual({ index: 2, copies: 2, needed: 3 });
    expect(step(afterTwoReplicas.server, ackFrom(2, 2), options).server.volatile.commitIndex).toBe(2);
  });

  test('MC-4: a change waits until the previous change is committed', () => {
    const cluster = createCluster(5, 0);
    cluster.changeMembers(1, { voters: [1, 2, 3, 4] });
    cluster.changeMembers(1, { voters: [1, 2, 3] });
    expect(cluster.history.at(-1)!.reports).toContainEqual(
      expect.objectContaining({ rule: 'MC-4', verdict: 'rejected', facts: { index: 2, commitIndex: 1 } }),
    );
    expect(cluster.configurationText(1)).toBe('1 2 3 4');
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(1)).toBe('1 2 3');
  });

  test('MC-5: a change waits until the leader has committed an entry from its own term', () => {
    const cluster = new Cluster({ servers: 3, logs: ['1', '1', '1'] });
    cluster.elect(1, { voters: [2] });
    cluster.deliverUntilIdle();
    cluster.changeMembers(1, { voters: [1, 2] });
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(1)).toBe('1 2 3');
    cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(1)).toBe('1 2');
  });

  test('EL-6, MC-5: committing the no-op entry lets a new leader start a change', () => {
    const cluster = new Cluster({ servers: 3, options: { noop: true } });
    cluster.elect(1, { voters: [2] });
    cluster.changeMembers(1, { voters: [1, 2] });
    expect(cluster.configurationText(1)).toBe('1 2 3');
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(1)).toBe('1 2');
  });

  test('MC-6: a follower rejects a change with a leader hint, and the leader ignores an empty or unchanged configuration', () => {
    const s2 = follower({ id: 2, leaderId: 1 });
    const followerResult = step(s2, changeTo(1, 2), options);
    expect(followerResult).toMatchObject({ server: s2, effects: [] });
    expect(reportedFacts(followerResult, 'MC-6')).toEqual({ leaderId: 1 });
    const s1 = leader(options, { log: '1', commitIndex: 1 });
    for (const voters of [[], [1, 2, 3], [3, 2, 1, 1]]) {
      expect(step(s1, changeTo(...voters), options)).toMatchObject({ server: s1, effects: [] });
    }
  });

  test('MC-6, LT-1: a change waits during a leadership transfer, and proceeds if the transfer is aborted', () => {
    const cluster = createCluster(4, 0);
    cluster.crash(2);
    cluster.transferLeadership(1, 2);
    cluster.changeMembers(1, { voters: [1, 3, 4] });
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(1)).toBe('1 2 3 4');
    cluster.fireElectionTimer(1);
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(1)).toBe('1 3 4');
  });

  test('MC-11: a server handles requests from a sender that is not a member', () => {
    const log = [1, { term: 1, voters: [1, 2] }];
    const s2 = serverFromSpec({ id: 2, currentTerm: 1, log, commitIndex: 2 }, options);
    expect(sentMessagesOf(step(s2, requestVoteInput({ from: 3, term: 2, log: '1 1' }), options))).toMatchObject([
      { voteGranted: true },
    ]);
    expect(
      sentMessagesOf(step(s2, appendEntriesInput({ from: 3, term: 2, leaderLog: '1 1', firstIndex: 3 }), options)),
    ).toMatchObject([{ success: true }]);
  });
});

describe('a removed server', () => {
  test('MC-8: the leader stops replicating to it and ignores its late replies', () => {
    const cluster = createCluster();
    cluster.sendWrite(1);
    cluster.deliver(1, 3);
    cluster.changeMembers(1, { voters: [1, 2] });
    const messagesToS3 = cluster.messagesInFlight.filter(({ to }) => to === 3);
    expect(messagesToS3).toEqual([]);
    cluster.deliver(3, 1);
    expect(cluster.history.at(-1)!.reports).toMatchObject([
      { rule: 'MC-8', verdict: 'rejected', facts: { server: 3 } },
    ]);
    cluster.sendHeartbeats(1);
    expect(cluster.messagesInFlight.some(({ to }) => to === 3)).toBe(false);
  });

  test('MC-8, PS-6: its matchIndex restarts at 0 if the same leader adds it again', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [1, 2] });
    cluster.deliverUntilIdle();
    cluster.startNewServer(3);
    cluster.changeMembers(1, { voters: [1, 2], learners: [3] });
    expect(cluster.server(1).volatile.role).toMatchObject({ matchIndex: [0, 3, 2, 0] });
    cluster.deliverUntilIdle();
    expect(cluster.logTerms(3)).toBe(cluster.logTerms(1));
  });

  test('MC-9: a removed leader leads until its removal is committed, without counting itself', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [2, 3] });
    cluster.exchangeMessages(1, 2);
    // S1 and S2 have the entry, but committing it needs both S2 and S3.
    expect(cluster.server(1).volatile.commitIndex).toBe(1);
    expect(cluster.isLeader(1)).toBe(true);
    cluster.exchangeMessages(1, 3);
    expect(cluster.server(1).volatile.commitIndex).toBe(2);
    expect(cluster.isLeader(1)).toBe(false);
    // S1 has no election timer now, and would not start an election even on a timeout.
    expect(reportedRules(step(cluster.server(1), ELECTION_TIMEOUT, cluster.options))).toEqual(['LN-1 rejected']);
  });

  test.each([
    ['removed', []],
    ['demoted to learner', [1]],
  ])('MC-10: a leader that is %s may need reelection to commit that change', (_, learners) => {
    const cluster = createCluster(2);
    cluster.changeMembers(1, { voters: [2], learners });
    cluster.removeMessages(() => true);
    cluster.crash(1);
    cluster.restart(1);
    // S2 has not received the change, and cannot win because S1's log is longer.
    cluster.fireElectionTimer(2);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(2)).toBe(false);
    for (let tries = 0; tries < 2; tries++) cluster.fireElectionTimer(1);
    expect(cluster.isLeader(1)).toBe(false);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(1)).toBe(true);
    cluster.sendWrite(1);
    cluster.deliverUntilIdle();
    expect([cluster.isLeader(1), cluster.configurationText(2)]).toEqual([false, cluster.configurationText(1)]);
    cluster.fireElectionTimer(2);
    expect(cluster.isLeader(2)).toBe(true);
  });

  test.each([
    ['deposes the leader', {}, 2],
    ['is ignored with leader stickiness', { stickiness: true, checkQuorum: true }, 1],
    ['is denied its pre-votes with PreVote', { preVote: true, checkQuorum: true }, 1],
  ])('MC-12: a removed server times out and %s', (_, extensions, term) => {
    const cluster = createCluster(4, 0, extensions);
    cluster.changeMembers(1, { voters: [1, 2, 3] });
    cluster.deliverUntilIdle();
    cluster.passMinElectionTimeout(4);
    cluster.fireElectionTimer(4);
    cluster.deliverUntilIdle();
    expect(cluster.server(1).persistent.currentTerm).toBe(term);
    expect(cluster.isLeader(1)).toBe(term === 1);
  });
});

describe('a new server', () => {
  test('MC-13: has no configuration and starts no election until a leader adds it', () => {
    const cluster = createCluster();
    expect(cluster.configurationText(4)).toBe('');
    cluster.fireElectionTimer(4);
    expect(cluster.server(4).persistent.currentTerm).toBe(0);
    cluster.changeMembers(1, { voters: [1, 2, 3, 4] });
    cluster.deliverUntilIdle();
    const receivedConfiguration = cluster.history.find(
      ({ server, after }) => server === 4 && lastConfigurationEntry(after.persistent.log) !== null,
    )!;
    expect(setsTimer({ ...receivedConfiguration, server: receivedConfiguration.after }, 'election')).toBe(true);
  });

  test('MC-13: can join a cluster that started with a single server', () => {
    const cluster = new Cluster({ servers: 1, newServers: 2 });
    cluster.fireElectionTimer(1);
    cluster.sendWrite(1);
    for (const voters of [
      [1, 2],
      [1, 2, 3],
    ]) {
      cluster.changeMembers(1, { voters });
      cluster.deliverUntilIdle();
    }
    cluster.crash(1);
    cluster.elect(3, { voters: [2] });
    expect(cluster.configurationText(3)).toBe('1 2 3');
  });

  test('MC-13, SN-1: takes a snapshot with the configuration as of its last entry, even from before it joined', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [1, 2, 3], learners: [4] });
    cluster.deliverUntilIdle();
    cluster.sendHeartbeats(1);
    cluster.deliverUntilIdle();
    cluster.compact(4, 1);
    expect(cluster.server(4).persistent.log.base.lastConfig).toMatchObject({ voters: [1, 2, 3] });
  });

  test('MC-14: replacing a crashed server with it restores fault tolerance, unlike only removing the crashed server', () => {
    const staysAvailable = (...changes: number[][]) => {
      const cluster = createCluster();
      cluster.crash(3);
      for (const voters of changes) {
        cluster.changeMembers(1, { voters });
        cluster.deliverUntilIdle();
      }
      // A second server crashes after the change.
      cluster.crash(2);
      const request = cluster.sendWrite(1);
      cluster.deliverUntilIdle();
      return cluster.clientResponses.get(request)?.status === 'applied';
    };
    expect(staysAvailable([1, 2, 3, 4], [1, 2, 4])).toBe(true);
    // After only the removal, two voters remain, and the cluster needs both.
    expect(staysAvailable([1, 2])).toBe(false);
  });
});
