/** PreVote (diss. §9.6), with what etcd makes of the cases that the dissertation leaves open. */
import { describe, expect, test } from 'vitest';
import { defaultOptions, NOBODY, step } from '../index.ts';
import { preVoteRequest, preVoteResponse, requestVoteRequest, requestVoteResponse } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import {
  preVoteInput,
  requestVoteInput,
  candidate,
  effectsOf,
  ELECTION_TIMEOUT,
  factsOf,
  firedOf,
  follower,
  from,
  leader,
  messagesOf,
  appendEntriesInput,
  installSnapshotInput,
  setsTimer,
  SILENCE_TIMEOUT,
} from '../testing/servers.ts';

const options = { ...defaultOptions(5), noop: false, preVote: true };

describe('asking', () => {
  const s1 = follower({ term: 3, votedFor: 2, log: '1 3', leaderId: 2, hearsLeader: true });
  const asking = step(s1, ELECTION_TIMEOUT, options);

  test('PV-1: a server asks all others about the next term, and changes neither term nor vote', () => {
    expect(effectsOf(asking, 'send').map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(messagesOf(asking)).toEqual(Array(4).fill(preVoteRequest(4, 1, 2, 3)));
    expect(asking.server.persistent).toBe(s1.persistent);
    expect(effectsOf(asking, 'persist')).toEqual([]);
    expect(asking.server.volatile).toMatchObject({ role: { name: 'preCandidate', votes: [0, 1, 0, 0, 0, 0] } });
  });

  test('PV-1, EL-2: it asks again when a new timeout has passed, still without a new term', () => {
    const again = step(asking.server, ELECTION_TIMEOUT, options);
    expect(messagesOf(again)).toEqual(messagesOf(asking));
    for (const result of [asking, again]) expect(setsTimer(result, 'election')).toBe(true);
  });

  test('PV-1, EL-8: whoever looks for a new leader names the old one to no client', () => {
    expect(asking.server.volatile.leaderId).toBe(NOBODY);
  });

  test('PV-1: a candidate that nobody elected asks as well, before it begins another term', () => {
    const result = step(candidate(options, { term: 3 }), ELECTION_TIMEOUT, options);
    expect(messagesOf(result)).toEqual(Array(4).fill(preVoteRequest(4, 1, 0, 0)));
    expect(result.server.persistent).toMatchObject({ currentTerm: 3, votedFor: 1 });
    // A vote for the candidacy that is over does not count for what is asked now.
    const late = step(result.server, from(2, requestVoteResponse(3, true)), options);
    expect(late).toMatchObject({ server: result.server, effects: [] });
  });

  test('PV-4: alone in its cluster a server needs nobody’s yes', () => {
    const alone = { ...defaultOptions(1), preVote: true };
    const result = step(follower(), ELECTION_TIMEOUT, alone);
    expect(result.server.persistent).toMatchObject({ currentTerm: 2, votedFor: 1 });
    expect(firedOf(result)).toEqual(['PV-1', 'EL-2', 'PV-4', 'EL-1']);
  });
});

describe('answering', () => {
  const answer = (voter: ReturnType<typeof follower>, input: ReturnType<typeof preVoteInput>) => {
    const result = step(voter, input, options);
    // PV-4: whatever the answer, the voter stays as it was, and its timer runs on.
    expect(result.server).toBe(voter);
    expect(result.effects).toHaveLength(1);
    return messagesOf(result)[0];
  };
  const yes = (term: number) => preVoteResponse(term, true);
  const no = (term: number) => preVoteResponse(term, false);

  test('PV-2, PV-3: yes names the term that was asked about, which nobody begins by it', () => {
    const voter = follower({ id: 2, term: 3, log: '1 3' });
    for (const term of [4, 9]) expect(answer(voter, preVoteInput(1, term, '1 3'))).toEqual(yes(term));
  });

  test('PV-2, RV-3: no to a log that could not win', () => {
    const voter = follower({ id: 2, term: 3, log: '1 3' });
    for (const log of ['1', '1 1 1']) expect(answer(voter, preVoteInput(1, 4, log))).toEqual(no(3));
  });

  test('PV-2: no while a leader is heard, yes once it has been silent for a minimum election timeout', () => {
    const voter = follower({ id: 2, term: 3, leaderId: 3, hearsLeader: true });
    expect(answer(voter, preVoteInput(1, 4))).toEqual(no(3));
    expect(factsOf(step(voter, preVoteInput(1, 4), options), 'PV-2')).toEqual({ leaderId: 3, term: 4 });
    const silent = step(voter, SILENCE_TIMEOUT, options);
    expect(firedOf(silent)).toEqual(['PV-2']);
    expect(answer(silent.server, preVoteInput(1, 4))).toEqual(yes(4));
  });

  test('PV-2: every word from the leader counts: heartbeats, entries that do not fit, parts of a snapshot', () => {
    for (const word of [
      appendEntriesInput(3, 3, '', { first: 1 }),
      appendEntriesInput(3, 3, '1 1', { first: 3 }),
      installSnapshotInput(3, 3, [4, 1], [0, 2]),
    ]) {
      const result = step(follower({ id: 2, term: 3 }), word, options);
      expect(setsTimer(result, 'silence')).toBe(true);
      expect(answer(result.server, preVoteInput(1, 4, '1 1'))).toEqual(no(3));
    }
    const old = step(follower({ id: 2, term: 3 }), appendEntriesInput(3, 2, '', { first: 1 }), options);
    expect(answer(old.server, preVoteInput(1, 4))).toEqual(yes(4));
  });

  test('PV-2: a leader hears itself, a candidate hears nobody', () => {
    expect(messagesOf(step(leader(options, { id: 2, term: 3 }), preVoteInput(1, 4), options))).toEqual([no(3)]);
    expect(answer(candidate(options, { id: 2, term: 3 }), preVoteInput(1, 4))).toEqual(yes(4));
  });

  test('PV-2: a term that has begun here: no if its vote is given away or it has a leader', () => {
    const asked = preVoteInput(1, 3);
    expect(answer(follower({ id: 2, term: 3 }), asked)).toEqual(yes(3));
    expect(answer(follower({ id: 2, term: 3, votedFor: 1 }), asked)).toEqual(yes(3));
    expect(answer(follower({ id: 2, term: 3, votedFor: 4 }), asked)).toEqual(no(3));
    expect(answer(follower({ id: 2, term: 3, leaderId: 4 }), asked)).toEqual(no(3));
    expect(answer(follower({ id: 2, term: 4 }), asked)).toEqual(no(4));
  });

  test('PV-4: a yes binds nobody: the next who asks hears yes as well, and either may get the vote', () => {
    const voter = follower({ id: 2, term: 3 });
    expect(answer(voter, preVoteInput(1, 4))).toEqual(yes(4));
    expect(answer(voter, preVoteInput(3, 4))).toEqual(yes(4));
    expect(messagesOf(step(voter, requestVoteInput(3, 4), options))).toEqual([requestVoteResponse(4, true)]);
  });
});

describe('counting', () => {
  const s1 = step(follower({ term: 3 }), ELECTION_TIMEOUT, options).server;

  test('PV-4: a majority that says yes begins the election: a new term, a vote for itself, requests to all', () => {
    const two = step(s1, from(2, preVoteResponse(4, true)), options);
    expect(factsOf(two, 'PV-4')).toEqual({ votes: 2, needed: 3 });
    expect(two.server.persistent).toBe(s1.persistent);
    const three = step(two.server, from(3, preVoteResponse(4, true)), options);
    expect(three.server.persistent).toMatchObject({ currentTerm: 4, votedFor: 1 });
    expect(three.server.volatile.role).toEqual({ name: 'candidate', votes: [0, 0, 0, 0, 0, 0] });
    expect(messagesOf(three)).toEqual(Array(4).fill(requestVoteRequest(4, 1, 0, 0)));
    // The last yes comes to a candidate, which needs votes.
    expect(step(three.server, from(4, preVoteResponse(4, true)), options).server).toBe(three.server);
  });

  test('PV-4: the same yes twice is one, and a no of its own term is remembered', () => {
    const once = step(s1, from(2, preVoteResponse(4, true)), options).server;
    expect(step(once, from(2, preVoteResponse(4, true)), options).server).toBe(once);
    const refused = step(once, from(3, preVoteResponse(3, false)), options).server;
    expect(refused.volatile.role).toEqual({ name: 'preCandidate', votes: [0, 1, 1, 2, 0, 0] });
  });

  test('PV-3, TM-3: a yes to a question about another term does not count', () => {
    for (const term of [3, 5]) {
      const result = step(s1, from(2, preVoteResponse(term, true)), options);
      expect(result).toMatchObject({ server: s1, effects: [] });
      expect(firedOf(result)).toEqual(['TM-3!']);
    }
  });

  test('PV-3, TM-1: a no from a newer term ends the candidacy there', () => {
    const { server } = step(s1, from(2, preVoteResponse(6, false)), options);
    expect(server.persistent).toMatchObject({ currentTerm: 6, votedFor: NOBODY });
    expect(server.volatile.role).toEqual({ name: 'follower' });
  });

  test('PV-5: a word from the leader of its term makes it a follower again', () => {
    const result = step(s1, appendEntriesInput(2, 3, '', { first: 1 }), options);
    expect(result.server.volatile).toMatchObject({ role: { name: 'follower', hearsLeader: true }, leaderId: 2 });
    expect(result.server.persistent).toBe(s1.persistent);
    expect(firedOf(result)).toContain('RO-2');
  });
});

describe('what it is there for', () => {
  test('PV-1: who was cut off comes back in the term that it left, and the leader stays', () => {
    const run = (preVote: boolean) => {
      const cluster = new Cluster({ servers: 3, options: { preVote } });
      cluster.elect(1, 2);
      cluster.settle();
      for (let timeouts = 0; timeouts < 5; timeouts++) {
        cluster.timeout(3);
        cluster.take(() => true);
      }
      const { currentTerm } = cluster.server(3).persistent;
      cluster.timeout(3);
      cluster.settle();
      cluster.heartbeat(1);
      cluster.settle();
      return [currentTerm, cluster.isLeader(1)];
    };
    expect([run(false), run(true)]).toEqual([
      [6, false],
      [1, true],
    ]);
  });

  test('PV-7: a server in a newer term, which cannot win, gets out by answering the leader of the old one', () => {
    // It campaigned while PreVote was off, and others hear the leader.
    const stranded = candidate(options, { id: 3, term: 7 });
    for (const word of [appendEntriesInput(1, 2, '1', { first: 2 }), installSnapshotInput(1, 2, [1, 1])]) {
      const [answer] = messagesOf(step(stranded, word, options));
      expect(answer).toMatchObject({ term: 7 });
      const { persistent, volatile } = step(leader(options, { term: 2, log: '1' }), from(3, answer!), options).server;
      expect([persistent.currentTerm, volatile.role.name]).toEqual([7, 'follower']);
    }
  });

  test('PV-4: two that ask at the same time hear yes from each other; the split vote after it is resolved as ever', () => {
    const cluster = new Cluster({ servers: 3, options: { preVote: true } });
    cluster.crash(1);
    for (const id of [2, 3]) cluster.timeout(id);
    cluster.settle();
    expect(cluster.all.slice(1).map(({ volatile }) => volatile.role.name)).toEqual(['candidate', 'candidate']);
    cluster.timeout(2);
    cluster.settle();
    expect(cluster.isLeader(2)).toBe(true);
    expect(cluster.server(2).persistent.currentTerm).toBe(2);
  });
});
