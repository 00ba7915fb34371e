import { describe, expect, test } from 'vitest';
import { defaultOptions, type ServerSpec, type MutantId, serverFromSpec } from '../../raft/index.ts';
import type { CommitGhost } from '../engine/commit-ghost.ts';
import type { ModelStep } from '../engine/types.ts';
import { createInitialCluster } from '../engine/initial-cluster.ts';
import { runStandaloneSearch } from '../engine/standalone-search.ts';
import { extendedBounds } from '../engine/testing/extended-bounds.ts';
import { runText } from '../engine/testing/run-text.ts';
import { INVARIANT_CLAIMS, CLAIMS } from './index.ts';

const start = { servers: 3 };

describe('what always holds', { tags: ['slow'] }, () => {
  const all = Object.entries(INVARIANT_CLAIMS);
  /** The first of them that a choice refutes. One that changes nothing refutes none. */
  const refuted = (taken: ModelStep<CommitGhost>): string | undefined =>
    taken.after === taken.before ? undefined : all.find(([, { isViolatedBy }]) => isViolatedBy(taken))?.[0];

  test.each([
    ['four terms, as Figure 8 needs them', { term: 4, entries: 1 }],
    ['three terms and two entries', { term: 3, entries: 2, steps: 11 }],
    ['a message that comes late', { term: 2, entries: 1, flights: 1, steps: 11 }],
  ])('%s: no run refutes it', (_, bounds) => {
    const { run } = runStandaloneSearch({
      start,
      bounds: extendedBounds(bounds),
      matchesStep: (taken) => refuted(taken) !== undefined,
    });
    expect(run && `${refuted(run.at(-1)!)}: ${runText(run)}`).toBeNull();
  });

  /** Without this rule, a run refutes it: the search would have found one. */
  const HELD_BY: Readonly<Partial<Record<keyof typeof INVARIANT_CLAIMS, MutantId>>> = {
    'one-leader-per-term': 'votesTwice',
    'one-vote-per-term': 'forgetsVote',
    'terms-only-grow': 'forgetsTerm',
    'votes-for-no-log-behind': 'comparesLength',
    'commits-with-a-majority': 'halfIsEnough',
    'commits-by-its-own-term': 'commitsByCount',
    'later-leaders-hold-it': 'votesForAnyLog',
    'committed-stays': 'skipsCheckOnHeartbeat',
    'commit-index-grows': 'lowersCommitIndex',
    'applies-what-is-committed': 'lowersCommitIndex',
    'same-entry-same-log': 'appendsUnchecked',
    'terms-grow-along-a-log': 'forgetsTerm',
    'only-leaders-change-logs': 'truncatesAlways',
    'removes-only-by-replacing': 'truncatesAlways',
    'old-leaders-are-refused': 'acceptsOldLeader',
  };

  test.each(Object.entries(HELD_BY))('%s: refuted with %s', (claim, rule) => {
    const is = INVARIANT_CLAIMS[claim as keyof typeof INVARIANT_CLAIMS].isViolatedBy;
    const servers = rule === 'halfIsEnough' ? 4 : 3;
    const { run } = runStandaloneSearch({
      start: { servers, unsafe: [rule] },
      bounds: { term: 3, entries: 2, steps: 10 },
      matchesStep: is,
    });
    expect(run).not.toBeNull();
  });

  /** One server before and after a step that no rule takes. */
  const changes = (before: Omit<ServerSpec, 'id'>, after: Omit<ServerSpec, 'id'>): ModelStep<CommitGhost> => {
    const clusterWith = (given: Omit<ServerSpec, 'id'>) => {
      return { ...createInitialCluster(start), servers: [serverFromSpec({ id: 1, ...given }, defaultOptions(3))] };
    };
    return { before: clusterWith(before), choice: { do: 'timeout', server: 1 }, events: [], after: clusterWith(after) };
  };
  const leader = { role: 'leader', currentTerm: 1, log: [1, 1] } as const;

  test.each([
    ['leads-until-a-later-term', changes(leader, { currentTerm: 1 })],
    ['leaders-only-append', changes(leader, { ...leader, log: [1] })],
    ['followers-learn-of-commits', changes({ log: [1] }, { log: [1], commitIndex: 1 })],
  ] as const)('%s: refuted by a step that no rule takes', (claim, step) => {
    expect(INVARIANT_CLAIMS[claim].isViolatedBy(step)).toBe(true);
  });
});

test.each(Object.entries(CLAIMS))('%s', (_, claim) => {
  const { run } = runStandaloneSearch({ ...claim, bounds: extendedBounds(claim.bounds) });
  if (claim.kind === 'can') expect(run, claim.statement).not.toBeNull();
  else expect(run && runText(run), claim.statement).toBeNull();
});
