/** Joint consensus (§6, diss. §4.3): old and new members both decide until they have agreed that the new ones do. */
import { describe, expect, test } from 'vitest';
import { configurationOf, defaultOptions, type ServerSpec, type Input, serverFromSpec, step } from '../index.ts';
import { appendEntriesResponse, preVoteResponse, requestVoteResponse } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { ELECTION_TIMEOUT, factsOf, from, HEARTBEAT_TIMEOUT } from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
const joint = { term: 1, voters: [3, 4, 5], outgoing: [1, 2, 3] };
const given: ServerSpec = { id: 1, currentTerm: 1, log: [1, joint], commitIndex: 1 };
const acknowledges = (id: number, index: number): Input => from(id, appendEntriesResponse(1, true, index, index, 0, 0));
const roleAfter = (server: ReturnType<typeof serverFromSpec>, ...inputs: Input[]) =>
  inputs.reduce((now, input) => step(now, input, options).server, server).volatile.role.name;

describe('while old and new members both decide', () => {
  test('JC-1: it takes a majority of each to commit, and nobody counts for two', () => {
    const s1 = serverFromSpec({ ...given, role: 'leader', matchIndex: { 2: 1, 3: 1, 4: 1, 5: 1 } }, options);
    const commits = (...ids: number[]) => {
      const inputs = ids.map((id) => acknowledges(id, 2));
      return inputs.reduce((now, input) => step(now, input, options).server, s1).volatile.commitIndex === 2;
    };
    // Three of five are a majority of all together, and not enough.
    expect([commits(2), commits(2, 4), commits(4, 5), commits(2, 4, 5), commits(3, 4)]).toEqual([
      false,
      false,
      false,
      true,
      true,
    ]);
    expect(factsOf(step(s1, acknowledges(4, 2), options), 'CM-1')).toMatchObject({ copies: 1, needed: 2, outgoing: 0 });
    const onlyNew = step(
      serverFromSpec({ ...given, role: 'leader', matchIndex: { 1: 1, 4: 2 } }, options),
      acknowledges(5, 2),
      options,
    );
    expect(factsOf(onlyNew, 'CM-1')).toMatchObject({ copies: 0, needed: 2, outgoing: 1 });
  });

  test('JC-1, EL-3: and to win an election', () => {
    const s1 = serverFromSpec({ ...given, role: 'candidate' }, options);
    const votes = (...ids: number[]) => ids.map((id) => from(id, requestVoteResponse(1, true)));
    expect(roleAfter(s1, ...votes(4, 5))).toBe('candidate');
    expect(roleAfter(s1, ...votes(2, 4))).toBe('candidate');
    expect(roleAfter(s1, ...votes(3, 4))).toBe('leader');
  });

  test('JC-1, PV-4, CQ-1: a pre-vote and the check of a leader ask both as well', () => {
    const asking = { ...options, preVote: true, checkQuorum: true };
    const preCandidate = step(serverFromSpec(given, options), ELECTION_TIMEOUT, asking).server;
    const asked = [4, 5].reduce(
      (now, id) => step(now, from(id, preVoteResponse(2, true)), asking).server,
      preCandidate,
    );
    expect(asked.volatile.role.name).toBe('preCandidate');
    expect(step(asked, from(2, preVoteResponse(2, true)), asking).server.volatile.role.name).toBe('candidate');
    const s1 = serverFromSpec({ ...given, role: 'leader' }, options);
    const leadsOn = (...ids: number[]) => {
      const heard = ids.reduce((now, id) => step(now, acknowledges(id, 1), asking).server, s1);
      return step(heard, ELECTION_TIMEOUT, asking).server.volatile.role.name === 'leader';
    };
    expect([leadsOn(4, 5), leadsOn(2, 3), leadsOn(3, 4)]).toEqual([false, false, true]);
  });

  test('JC-3: all of them are asked for their vote and sent entries, and any of them may lead', () => {
    for (const id of [1, 3, 5]) {
      const { server, effects } = step(serverFromSpec({ ...given, id }, options), ELECTION_TIMEOUT, options);
      const others = [1, 2, 3, 4, 5].filter((other) => other !== id);
      const asked = effects.flatMap((effect) => (effect.type === 'send' ? [effect.to] : []));
      expect(asked).toEqual(others);
      const written: Input = { type: 'written', write: server.volatile.writes.issued, lastIndex: 2 };
      const votes = others.map((other) => from(other, requestVoteResponse(2, true)));
      expect(roleAfter(server, written, ...votes)).toBe('leader');
    }
  });
});

/** S1 leads three servers, and two more are there. */
function led(given: Partial<typeof options> = {}): Cluster {
  const cluster = new Cluster({ servers: 3, newcomers: 2, options: { noop: true, ...given } });
  cluster.elect(1, 2);
  cluster.settle();
  return cluster;
}

describe('the way from the old members to the new ones', () => {
  test('JC-1, JC-2: goes over an entry with both and one with the new ones alone', () => {
    const cluster = led();
    cluster.changeMembers(1, [1, 2, 3, 4, 5]);
    cluster.settle();
    const seen = cluster.history.filter(({ server }) => server === 1).map(({ after }) => after.persistent.log.change);
    expect(new Set(seen.map((entry) => entry?.payload))).toEqual(
      new Set([
        undefined,
        ...[[1, 2, 3], []].map((outgoing) => ({
          kind: 'configuration',
          configuration: { voters: [1, 2, 3, 4, 5], outgoing, learners: [] },
        })),
      ]),
    );
    expect(cluster.ids.map((id) => cluster.members(id))).toEqual(Array(5).fill('1 2 3 4 5'));
  });

  test('JC-2: no other change comes between', () => {
    const cluster = led();
    cluster.changeMembers(1, [3, 4, 5]);
    cluster.changeMembers(1, [3, 4]);
    cluster.settle();
    cluster.elect(3, 4, 5);
    // The second wish was S1's to remember, which has stepped down.
    expect(cluster.members(3)).toBe('3 4 5');
  });

  test('JC-5: a leader that is not among the new members leads until they have taken over', () => {
    const cluster = led();
    cluster.changeMembers(1, [3, 4, 5]);
    while (cluster.members(1) !== '3 4 5') cluster.arrive(cluster.take(() => true));
    expect(cluster.isLeader(1)).toBe(true);
    cluster.settle();
    expect(cluster.isLeader(1)).toBe(false);
    expect(cluster.server(1).volatile.commitIndex).toBe(3);
  });

  test('JC-4: a new leader finishes what it finds begun', () => {
    const cluster = led();
    cluster.changeMembers(1, [3, 4, 5]);
    while (cluster.server(1).volatile.commitIndex < 2) cluster.arrive(cluster.take(() => true));
    cluster.take(() => true);
    cluster.crash(1);
    // S3 has the entry, but not the news that it is committed.
    cluster.elect(3, 2, 4);
    expect(cluster.members(3)).toBe('1 2 3 -> 3 4 5');
    cluster.settle();
    expect(cluster.members(3)).toBe('3 4 5');
  });

  test('JC-4, LT-3: so does a successor that is chosen in the middle of it', () => {
    const cluster = led();
    cluster.changeMembers(1, [1, 2, 4, 5]);
    while (cluster.members(1) === '1 2 3') cluster.arrive(cluster.take(() => true));
    cluster.transfer(1, 4);
    cluster.settle();
    expect([cluster.isLeader(4), cluster.members(4)]).toEqual([true, '1 2 4 5']);
  });
});

test('JC-4: whenever the leader crashes, the members are the old ones or the new ones in the end', () => {
  const outcomes: string[] = [];
  for (let crash = 0, isOver = false; !isOver; crash++) {
    const cluster = led();
    cluster.changeMembers(1, [3, 4, 5]);
    for (let delivered = 0; delivered < crash; delivered++) {
      const [next] = cluster.inFlight;
      if (next === undefined) isOver = true;
      else cluster.arrive(cluster.take((sent) => sent === next));
    }
    cluster.take(() => true);
    cluster.crash(1);
    for (const id of [2, 3, 4, 5, 2, 3, 4, 5]) {
      if (cluster.ids.some((other) => cluster.isLeader(other))) break;
      cluster.timeout(id);
      cluster.settle();
    }
    const [leader] = cluster.ids.filter((id) => cluster.isLeader(id));
    const request = cluster.client(leader!);
    cluster.settle();
    expect(cluster.answers.get(request)?.status).toBe('applied');
    expect([...cluster.oracle.broken]).toEqual([]);
    outcomes.push(cluster.members(leader!));
  }
  // There is one moment from which on the change is made.
  const made = outcomes.indexOf('3 4 5');
  expect(new Set(outcomes.slice(0, made))).toEqual(new Set(['1 2 3']));
  expect(new Set(outcomes.slice(made))).toEqual(new Set(['3 4 5']));
});

test('JC-4, SN-1: a snapshot taken on the way says that both decide, and who leads with it finishes the change', () => {
  const s2 = serverFromSpec({ ...given, id: 2, commitIndex: 2 }, options);
  const { log } = step(s2, { type: 'compact', index: 2, data: 'x' }, options).server.persistent;
  expect(log.base.lastConfig).toEqual({ voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] });
  const leader = serverFromSpec({ id: 2, role: 'leader', currentTerm: 1, log }, options);
  const { server } = step(leader, HEARTBEAT_TIMEOUT, options);
  expect(configurationOf(server, options)).toEqual({ voters: [3, 4, 5], outgoing: [], learners: [] });
});
