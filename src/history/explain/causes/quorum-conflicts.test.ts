/** Which two decisions exclude each other where a safety property falls, and who was in both. */
import { expect, test } from 'vitest';
import { majorityOf } from '../../../raft/core/configuration.ts';
import { sameConfiguration } from '../../../raft/core/log.ts';
import type { MutantId } from '../../../raft/mutants/index.ts';
import type { Configuration, ServerId } from '../../../raft/core/types.ts';
import { advance, createHistory, eventsBackFrom, type History, issueCommand } from '../../index.ts';
import { defaultRun, messagesInFlight, toArray, type Violation } from '../../../sim/index.ts';
import { simulateFaultRun } from '../../../sim/random-runs/fault-runs.ts';
import { explain } from '../index.ts';
import type { QuorumConflict } from '../types.ts';

/** Everything is chosen by hand. */
function chosen(servers: number, ...unsafe: MutantId[]): History {
  const run = defaultRun(1, servers);
  const history = createHistory({ ...run, clock: 'manual', options: { ...run.options, noop: false } }, { unsafe });
  advance(history, 1000);
  return history;
}

/** The newest message from one server to another arrives. */
function deliver(history: History, from: ServerId, to: ServerId): void {
  const message = messagesInFlight(history.world).findLast((other) => other.from === from && other.to === to)!;
  issueCommand(history, 'deliver', { message: message.id });
}

function elect(history: History, server: ServerId, voters: readonly ServerId[]): void {
  issueCommand(history, 'timeout', { server });
  for (const voter of voters) {
    deliver(history, server, voter);
    deliver(history, voter, server);
  }
}

/** The first random life in which the broken rule breaks a property, up to there. */
function firstBroken(off: MutantId): History {
  for (let seed = 1; seed <= 100; seed++) {
    const { run, violations } = simulateFaultRun(seed, { unsafe: [off] });
    if (violations.length === 0) continue;
    const history = createHistory(run, { unsafe: [off] });
    advance(history, 1e12, { stopOnViolation: true });
    return history;
  }
  throw new Error('No life breaks it.');
}

const clashesOf = (history: History, { event }: Violation): readonly QuorumConflict[] =>
  explain(history, { about: 'event', event }).quorumConflicts;

const members = (voters: readonly ServerId[]): Configuration => ({ voters, outgoing: [], learners: [] });

test('Figure 10: two majorities of one term that share nobody', () => {
  const history = chosen(3, 'switchesDirectly', 'changesBeforeCommit', 'addsBehind');
  elect(history, 1, [2]);
  issueCommand(history, 'changeMembers', { voters: [1, 2, 3, 4, 5], learners: [], leader: 0 });
  advance(history, history.world.now);
  deliver(history, 1, 4);
  elect(history, 2, [3]);
  elect(history, 4, [1, 5]);
  const [violation] = toArray(history.world.violations);
  expect(violation).toMatchObject({ check: 'electionSafety', term: 2 });
  const [clash, ...others] = clashesOf(history, violation!);
  expect(others).toEqual([]);
  expect(clash!.decisions).toMatchObject([
    { kind: 'election', server: 2, term: 2, configuration: members([1, 2, 3]), agreed: [2, 3] },
    { kind: 'election', server: 4, term: 2, configuration: members([1, 2, 3, 4, 5]), agreed: [1, 4, 5] },
  ]);
  expect(clash!.overlap).toEqual([]);
});

/** Two changes that began from the same members: each has its majority, and D and E are siblings (Ongaro, raft-dev, 2015). */
test('the bug of 2015: a commit by one sibling, an election by the other', () => {
  const history = chosen(4, 'changesBeforeCommit');
  elect(history, 1, [2, 3]);
  issueCommand(history, 'removeServer', { server: 2, leader: 1 });
  issueCommand(history, 'timeout', { server: 2 });
  const late = messagesInFlight(history.world).findLast(({ from, to }) => from === 2 && to === 1)!;
  for (const voter of [3, 4]) {
    deliver(history, 2, voter);
    deliver(history, voter, 2);
  }
  issueCommand(history, 'removeServer', { server: 1, leader: 2 });
  deliver(history, 2, 4);
  deliver(history, 4, 2);
  issueCommand(history, 'deliver', { message: late.id });
  elect(history, 1, [3]);
  const violation = toArray(history.world.violations).find(({ check }) => check === 'leaderCompleteness')!;
  const [clash] = clashesOf(history, violation);
  expect(clash).toMatchObject({
    decisions: [
      { kind: 'commit', server: 2, term: 2, configuration: members([2, 3, 4]), agreed: [2, 4] },
      { kind: 'election', server: 1, term: 3, configuration: members([1, 3, 4]), agreed: [1, 3] },
    ],
    overlap: [],
  });
});

/** Looked up in the events one by one, and without the rules. */
const voted = (history: History, voter: ServerId, candidate: ServerId, term: number): boolean =>
  [...eventsBackFrom(history, history.end.events)].some(({ server, after }) => {
    return server === voter && after?.persistent.currentTerm === term && after.persistent.votedFor === candidate;
  });

const hasMajorities = ({ voters, outgoing }: Configuration, agreed: readonly ServerId[]): boolean =>
  [voters, outgoing].every((group) => {
    return group.length === 0 || group.filter((id) => agreed.includes(id)).length >= majorityOf(group);
  });

/** What somebody in both quorums did, or that a decision stood on too few. */
const REASONS: readonly (readonly [MutantId, string])[] = [
  ['votesTwice', 'votedTwice'],
  ['votesForAnyLog', 'olderLog'],
  ['losesTail', 'lostEntry'],
  ['halfIsEnough', 'short'],
  ['countsRemovedLeader', 'short'],
];

test.each(REASONS)(
  '%s: majorities of the same members meet, and who was in both is known: %s',
  (off, reason) => {
    const history = firstBroken(off);
    const clashes = toArray(history.world.violations).flatMap((violation) => clashesOf(history, violation));
    const found = clashes.flatMap(({ decisions, overlap }) => {
      const enough = decisions.every(({ configuration, agreed }) => hasMajorities(configuration, agreed));
      const [first, second] = decisions;
      if (!enough) return ['short'];
      expect(second).toBeDefined();
      if (second === undefined) return [];
      if (sameConfiguration(first!.configuration, second.configuration)) expect(overlap).not.toEqual([]);
      for (const { server, because } of overlap) {
        if (because !== 'votedTwice') continue;
        for (const { server: elected, term } of decisions) expect(voted(history, server, elected, term)).toBe(true);
      }
      return overlap.map(({ because }) => because);
    });
    expect(found).toContain(reason);
  },
  60_000,
);
