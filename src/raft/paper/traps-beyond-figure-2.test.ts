/**
 * Mistakes that implementations have made with snapshots, PreVote, loyal voters, transfers and changes of the members, each
 * in the situation that shows it, with the rule and without it.
 */
import { expect, test } from 'vitest';
import {
  configurationOf,
  defaultOptions,
  type MutantId,
  rulesWith,
  type Server,
  serverFromSpec,
  step,
} from '../index.ts';
import { appendEntriesResponse } from '../core/messages.ts';
import { Cluster } from '../testing/cluster.ts';
import { formatTestConfiguration, termsOf } from '../testing/logs.ts';
import {
  preVoteInput,
  candidate,
  ELECTION_TIMEOUT,
  firedOf,
  follower,
  from,
  leader,
  messagesOf,
  appendEntriesInput,
  installSnapshotInput,
  setsTimer,
} from '../testing/servers.ts';

const options = { ...defaultOptions(3), noop: false };
const without = (rule: MutantId) => ({ ...options, rules: rulesWith([rule]) });

test('trap 37: a snapshot older than what is applied does not take the state machine back in time', () => {
  const late = installSnapshotInput(1, 1, [3, 1]);
  const s2 = follower({ id: 2, leaderId: 1, log: '[5:1] 1', commitIndex: 6 });
  expect(step(s2, late, options).server).toBe(s2);
  const back = step(s2, late, without('installsOlder'));
  expect(back.server.volatile.lastApplied).toBe(3);
  expect(back.effects).toContainEqual({ type: 'restore', snapshot: expect.objectContaining({ index: 3 }) });
});

test('trap 38: a snapshot does not take entries behind it that match, for they may have been acknowledged', () => {
  const s2 = follower({ id: 2, leaderId: 1, log: '1 1 1 1' });
  const heldAfter = (given: typeof options) =>
    termsOf(step(s2, installSnapshotInput(1, 1, [3, 1]), given).server.persistent.log);
  expect(heldAfter(options)).toBe('1 1 1 1');
  expect(heldAfter(without('dropsLogForSnapshot'))).toBe('[3:1]');
});

test('trap 39: a snapshot names the members as of its last entry, not those of a later one that may be taken back', () => {
  const log = [1, 1, { term: 1, voters: [1, 2] }];
  const s2 = serverFromSpec({ id: 2, currentTerm: 1, log, commitIndex: 2 }, options);
  const { base } = step(s2, { type: 'compact', index: 2, data: '' }, options).server.persistent.log;
  expect(base.lastConfig).toMatchObject({ voters: [1, 2, 3] });
});

test('trap 40: entries that begin below the snapshot are not refused, or they would be for ever', () => {
  const s2 = follower({ id: 2, leaderId: 1, log: '[3:1]', commitIndex: 3 });
  const entries = appendEntriesInput(1, 1, '1 1 1 1', { first: 3 });
  expect(messagesOf(step(s2, entries, options))).toMatchObject([{ success: true, matchIndex: 4 }]);
  const refusal = messagesOf(step(s2, entries, without('refusesBelowSnapshot')))[0]!;
  expect(refusal).toMatchObject({ success: false });
  // Its leader knows that entry 2 is there, so it can go back no further.
  const s1 = leader(options, { log: '1 1 1 1', matchIndex: { 2: 2 } });
  expect(step(s1, from(2, refusal), options)).toMatchObject({ server: s1, effects: [] });
});

test('trap 41: the yes of a voter that lags names the term that was asked about, or it would be taken for late', () => {
  const asking = { ...options, preVote: true };
  const s1 = step(follower({ term: 5 }), ELECTION_TIMEOUT, asking).server;
  const rolesAfter = (given: typeof options) => {
    const [yes] = messagesOf(step(follower({ id: 2, term: 2 }), preVoteInput(1, 6), given));
    return step(s1, from(2, yes!), asking).server.volatile.role.name;
  };
  expect([options, without('preVoteNamesOwnTerm')].map(rolesAfter)).toEqual(['candidate', 'preCandidate']);
});

test('trap 42: a pre-vote restarts no timer and is no vote', () => {
  const s2 = follower({ id: 2, term: 2 });
  const result = step(s2, preVoteInput(1, 3), options);
  expect(result.server).toBe(s2);
  expect(setsTimer(result, 'election')).toBe(false);
  expect(setsTimer(step(s2, preVoteInput(1, 3), without('timerHearsPreVotes')), 'election')).toBe(true);
});

test('trap 43: loyal voters hear out the successor that their leader has chosen; else the transfer ends in an election', () => {
  const run = (off: readonly MutantId[]) => {
    const cluster = new Cluster({ servers: 3, options: { stickiness: true, rules: rulesWith(off) } });
    cluster.elect(1, 2);
    cluster.settle();
    cluster.transfer(1, 2);
    cluster.settle();
    const leads = cluster.isLeader(2);
    cluster.heartbeat(1);
    cluster.settle();
    return [leads, cluster.isLeader(1)];
  };
  expect(run([])).toEqual([true, false]);
  // The newer term reaches the leader with the answer to its next heartbeat: nobody leads.
  expect(run(['ignoresSuccessor'])).toEqual([false, false]);
});

test('trap 44: a server stranded in a newer term is answered to, not ignored for ever', () => {
  const stranded = candidate(options, { id: 3, term: 9 });
  const refusal = step(stranded, appendEntriesInput(1, 2, '', { first: 1 }), {
    ...options,
    stickiness: true,
    checkQuorum: true,
  });
  expect(firedOf(refusal)).toEqual(['AE-1!']);
  const s1 = step(leader(options, { term: 2 }), from(3, messagesOf(refusal)[0]!), options).server;
  expect(s1.persistent.currentTerm).toBe(9);
});

const members = (server: Server) => formatTestConfiguration(configurationOf(server, options));

/** S1 leads four servers in term 2. */
const four = { id: 1, role: 'leader', currentTerm: 2, members: { voters: [1, 2, 3, 4] } } as const;
const removes = (...voters: number[]) => ({ type: 'changeMembers', voters, learners: [] }) as const;
const acknowledges = (id: number, index: number) => from(id, appendEntriesResponse(2, true, index, index, 0, 0));

test('trap 45: the members are those of the log, committed or not, and those before when the entry goes', () => {
  const log = [1, { term: 1, voters: [1, 2] }];
  const s2 = serverFromSpec({ id: 2, currentTerm: 1, log, commitIndex: 1 }, options);
  // It needs the vote of S1 now, and S3 is not asked.
  expect(messagesOf(step(s2, ELECTION_TIMEOUT, options))).toHaveLength(1);
  const { server } = step(s2, appendEntriesInput(3, 2, '1 2', { first: 2 }), options);
  expect(messagesOf(step(server, ELECTION_TIMEOUT, options))).toHaveLength(2);
});

test('trap 46: another change waits while the last one is not committed', () => {
  const log = [2, { term: 2, voters: [1, 2, 3] }];
  const s1 = serverFromSpec({ ...four, log, commitIndex: 1 }, options);
  const after = (given: typeof options) => members(step(s1, removes(1, 2), given).server);
  expect([after(options), after(without('changesAgainAtOnce'))]).toEqual(['1 2 3', '1 2']);
});

test('trap 47: a new leader waits until it has committed an entry of its own term', () => {
  const s1 = serverFromSpec({ ...four, log: [1, 2], commitIndex: 1 }, options);
  const after = (given: typeof options) => members(step(s1, removes(1, 2, 3), given).server);
  expect([after(options), after(without('changesBeforeCommit'))]).toEqual(['1 2 3 4', '1 2 3']);
});

test('trap 48: a leader that is removed does not count its own copy', () => {
  const log = [2, { term: 2, voters: [2, 3, 4] }];
  const s1 = serverFromSpec({ ...four, log, commitIndex: 1 }, options);
  const after = (given: typeof options) => step(s1, acknowledges(2, 2), given).server.volatile.commitIndex;
  expect([after(options), after(without('countsRemovedLeader'))]).toEqual([1, 2]);
});

test('trap 49: and leads on until its removal is committed', () => {
  const log = [2, { term: 2, voters: [2, 3, 4] }];
  const s1 = serverFromSpec({ ...four, log, commitIndex: 1 }, options);
  const after = (given: typeof options) => step(s1, acknowledges(2, 2), given).server.volatile.role.name;
  expect([after(options), after(without('resignsEarly'))]).toEqual(['leader', 'follower']);
});

test('trap 50: old and new members need a majority each, not one of all together', () => {
  const log = [2, { term: 2, voters: [1, 4, 5], outgoing: [1, 2, 3] }];
  const s1 = serverFromSpec({ ...four, log, commitIndex: 1, matchIndex: { 4: 2 } }, options);
  const after = (given: typeof options) => step(s1, acknowledges(5, 2), given).server.volatile.commitIndex;
  expect([after(options), after(without('countsUnion'))]).toEqual([1, 2]);
});
