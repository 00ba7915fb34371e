/**
 * Tests joint consensus (§6, diss. §4.3), in which decisions need a majority of both C_old and C_new.
 *
 * Ids such as JC-1 name rules in `../catalog`.
 */
import { describe, expect, test } from 'vitest';
import { defaultOptions, type Input, serverFromSpec, step } from '../index.ts';
import { preVoteResponse, requestVoteResponse, appendEntriesSuccess } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { ELECTION_TIMEOUT, reportedFacts, messageFrom, HEARTBEAT_TIMEOUT } from '../testing/servers.ts';
import { lastConfigurationEntry } from '../core/log.ts';
import { configurationOf } from '../core/configuration.ts';
import type { ServerSpec } from '../server-spec.ts';

const options = { ...defaultOptions(3), noop: false };
// `voters` is C_new, and `outgoing` is C_old.
const jointEntry = { term: 1, voters: [3, 4, 5], outgoing: [1, 2, 3] };
const spec: ServerSpec = { id: 1, currentTerm: 1, log: [1, jointEntry], commitIndex: 1 };
const ackFrom = (id: number, index: number): Input =>
  messageFrom(id, appendEntriesSuccess({ term: 1, prevLogIndex: index, matchIndex: index }));
const roleAfter = (server: ReturnType<typeof serverFromSpec>, ...inputs: Input[]) =>
  inputs.reduce((state, input) => step(state, input, options).server, server).volatile.role.name;

describe('during joint consensus', () => {
  test('JC-1: a commit needs separate majorities of C_old and C_new', () => {
    const s1 = serverFromSpec({ ...spec, role: 'leader', matchIndex: { 2: 1, 3: 1, 4: 1, 5: 1 } }, options);
    const isCommittedWith = (...ids: number[]) => {
      const inputs = ids.map((id) => ackFrom(id, 2));
      return inputs.reduce((state, input) => step(state, input, options).server, s1).volatile.commitIndex === 2;
    };
    // {S1, S2, S4} and {S1, S4, S5} are majorities of all five servers, but that is not enough.
    expect([
      isCommittedWith(2),
      isCommittedWith(2, 4),
      isCommittedWith(4, 5),
      isCommittedWith(2, 4, 5),
      isCommittedWith(3, 4),
    ]).toEqual([false, false, false, true, true]);
    // The fact `outgoing` says which group the counts refer to: 0 for C_new and 1 for C_old.
    expect(reportedFacts(step(s1, ackFrom(4, 2), options), 'CM-1')).toMatchObject({
      copies: 1,
      needed: 2,
      outgoing: 0,
    });
    const newMajorityResult = step(
      serverFromSpec({ ...spec, role: 'leader', matchIndex: { 1: 1, 4: 2 } }, options),
      ackFrom(5, 2),
      options,
    );
    expect(reportedFacts(newMajorityResult, 'CM-1')).toMatchObject({ copies: 0, needed: 2, outgoing: 1 });
  });

  test('JC-1, EL-3: an election needs separate majorities of C_old and C_new', () => {
    const s1 = serverFromSpec({ ...spec, role: 'candidate' }, options);
    const votes = (...ids: number[]) => ids.map((id) => messageFrom(id, requestVoteResponse(1, true)));
    expect(roleAfter(s1, ...votes(4, 5))).toBe('candidate');
    expect(roleAfter(s1, ...votes(2, 4))).toBe('candidate');
    expect(roleAfter(s1, ...votes(3, 4))).toBe('leader');
  });

  test('JC-1, PV-4, CQ-1: PreVote and CheckQuorum also need both majorities', () => {
    const extendedOptions = { ...options, preVote: true, checkQuorum: true };
    const preCandidate = step(serverFromSpec(spec, options), ELECTION_TIMEOUT, extendedOptions).server;
    const withNewMajority = [4, 5].reduce(
      (state, id) => step(state, messageFrom(id, preVoteResponse(2, true)), extendedOptions).server,
      preCandidate,
    );
    expect(withNewMajority.volatile.role.name).toBe('preCandidate');
    expect(
      step(withNewMajority, messageFrom(2, preVoteResponse(2, true)), extendedOptions).server.volatile.role.name,
    ).toBe('candidate');
    const s1 = serverFromSpec({ ...spec, role: 'leader' }, options);
    const remainsLeader = (...ids: number[]) => {
      const leaderAfterAcks = ids.reduce((state, id) => step(state, ackFrom(id, 1), extendedOptions).server, s1);
      return step(leaderAfterAcks, ELECTION_TIMEOUT, extendedOptions).server.volatile.role.name === 'leader';
    };
    expect([remainsLeader(4, 5), remainsLeader(2, 3), remainsLeader(3, 4)]).toEqual([false, false, true]);
  });

  test('JC-3: a server from either configuration requests votes from all other servers and can become leader', () => {
    for (const id of [1, 3, 5]) {
      const { server, effects } = step(serverFromSpec({ ...spec, id }, options), ELECTION_TIMEOUT, options);
      const others = [1, 2, 3, 4, 5].filter((other) => other !== id);
      const recipients = effects.flatMap((effect) => (effect.type === 'send' ? [effect.to] : []));
      expect(recipients).toEqual(others);
      const writeCompletion: Input = { type: 'written', write: server.volatile.writes.issued, lastIndex: 2 };
      const votes = others.map((other) => messageFrom(other, requestVoteResponse(2, true)));
      expect(roleAfter(server, writeCompletion, ...votes)).toBe('leader');
    }
  });
});

/** Returns a three-server cluster with S1 as leader, plus two new servers that are not members yet. */
function createCluster(overrides: Partial<typeof options> = {}): Cluster {
  const cluster = new Cluster({ servers: 3, newServers: 2, options: { noop: true, ...overrides } });
  cluster.elect(1, { voters: [2] });
  cluster.deliverUntilIdle();
  return cluster;
}

describe('the transition from C_old to C_new', () => {
  test('JC-1, JC-2: the leader appends C_old,new and then C_new', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [1, 2, 3, 4, 5] });
    cluster.deliverUntilIdle();
    const configurationEntries = cluster.history
      .filter(({ server }) => server === 1)
      .map(({ after }) => lastConfigurationEntry(after.persistent.log));
    expect(new Set(configurationEntries.map((entry) => entry?.payload))).toEqual(
      new Set([
        undefined,
        ...[[1, 2, 3], []].map((outgoing) => ({
          kind: 'configuration',
          configuration: { voters: [1, 2, 3, 4, 5], outgoing, learners: [] },
        })),
      ]),
    );
    expect(cluster.ids.map((id) => cluster.configurationText(id))).toEqual(Array(5).fill('1 2 3 4 5'));
  });

  test('JC-2: a queued change does not start before the transition is complete', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [3, 4, 5] });
    cluster.changeMembers(1, { voters: [3, 4] });
    cluster.deliverUntilIdle();
    cluster.elect(3, { voters: [4, 5] });
    // The second change was queued on S1, and was lost when S1 stepped down.
    expect(cluster.configurationText(3)).toBe('3 4 5');
  });

  test('JC-5: a leader that is not in C_new steps down once C_new is committed', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [3, 4, 5] });
    while (cluster.configurationText(1) !== '3 4 5') cluster.deliverMessages(cluster.removeMessages(() => true));
    expect(cluster.isLeader(1)).toBe(true);
    cluster.deliverUntilIdle();
    expect(cluster.isLeader(1)).toBe(false);
    expect(cluster.server(1).volatile.commitIndex).toBe(3);
  });

  test('JC-4: a new leader completes a change that its predecessor started', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [3, 4, 5] });
    while (cluster.server(1).volatile.commitIndex < 2) cluster.deliverMessages(cluster.removeMessages(() => true));
    cluster.removeMessages(() => true);
    cluster.crash(1);
    // S3 has C_old,new but doesn't know that it is committed.
    cluster.elect(3, { voters: [2, 4] });
    expect(cluster.configurationText(3)).toBe('1 2 3 -> 3 4 5');
    cluster.deliverUntilIdle();
    expect(cluster.configurationText(3)).toBe('3 4 5');
  });

  test('JC-4, LT-3: the target of a leadership transfer completes a change in progress', () => {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [1, 2, 4, 5] });
    while (cluster.configurationText(1) === '1 2 3') cluster.deliverMessages(cluster.removeMessages(() => true));
    cluster.transferLeadership(1, 4);
    cluster.deliverUntilIdle();
    expect([cluster.isLeader(4), cluster.configurationText(4)]).toEqual([true, '1 2 4 5']);
  });
});

test('JC-4: the cluster ends up in C_old or C_new, no matter when the leader crashes', () => {
  const outcomes: string[] = [];
  for (let messagesBeforeCrash = 0, isOver = false; !isOver; messagesBeforeCrash++) {
    const cluster = createCluster();
    cluster.changeMembers(1, { voters: [3, 4, 5] });
    for (let delivered = 0; delivered < messagesBeforeCrash; delivered++) {
      const [nextMessage] = cluster.messagesInFlight;
      if (nextMessage === undefined) isOver = true;
      else cluster.deliverMessages(cluster.removeMessages((sent) => sent === nextMessage));
    }
    cluster.removeMessages(() => true);
    cluster.crash(1);
    for (const id of [2, 3, 4, 5, 2, 3, 4, 5]) {
      if (cluster.ids.some((other) => cluster.isLeader(other))) break;
      cluster.fireElectionTimer(id);
      cluster.deliverUntilIdle();
    }
    const [leader] = cluster.ids.filter((id) => cluster.isLeader(id));
    const request = cluster.sendWrite(leader!);
    cluster.deliverUntilIdle();
    expect(cluster.clientResponses.get(request)?.status).toBe('applied');
    expect([...cluster.safetyOracle.violations]).toEqual([]);
    outcomes.push(cluster.configurationText(leader!));
  }
  // Every crash before some point ends in C_old, and every later crash ends in C_new.
  const firstCompleted = outcomes.indexOf('3 4 5');
  expect(new Set(outcomes.slice(0, firstCompleted))).toEqual(new Set(['1 2 3']));
  expect(new Set(outcomes.slice(firstCompleted))).toEqual(new Set(['3 4 5']));
});

test('JC-4, SN-1: a snapshot records C_old,new, and a leader with that snapshot completes the change', () => {
  const s2 = serverFromSpec({ ...spec, id: 2, commitIndex: 2 }, options);
  const { log } = step(s2, { type: 'compact', index: 2, data: 'x' }, options).server.persistent;
  expect(log.base.lastConfig).toEqual({ voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] });
  const leader = serverFromSpec({ id: 2, role: 'leader', currentTerm: 1, log }, options);
  const { server } = step(leader, HEARTBEAT_TIMEOUT, options);
  expect(configurationOf(server, options)).toEqual({ voters: [3, 4, 5], outgoing: [], learners: [] });
});
