import { describe, expect, test } from 'vitest';
import { defaultOptions, type Given, type MutantId, serverGiven } from '../../raft/index.ts';
import type { Known } from '../known.ts';
import type { Taken } from '../types.ts';
import { clusterOf } from '../start.ts';
import { search } from '../search.ts';
import { deeper } from '../testing/deeper.ts';
import { told } from '../testing/told.ts';
import { ALWAYS, CLAIMS } from './index.ts';

const start = { servers: 3 };

describe('what always holds', () => {
  const all = Object.entries(ALWAYS);
  /** The first of them that a choice refutes. One that changes nothing refutes none. */
  const refuted = (taken: Taken<Known>): string | undefined =>
    taken.after === taken.before ? undefined : all.find(([, { broken }]) => broken(taken))?.[0];

  test.each([
    ['four terms, as Figure 8 needs them', { term: 4, entries: 1 }],
    ['three terms and two entries', { term: 3, entries: 2, steps: 11 }],
    ['a message that comes late', { term: 2, entries: 1, flights: 1, steps: 11 }],
  ])('%s: no run refutes it', (_, bounds) => {
    const { run } = search({ start, bounds: deeper(bounds), is: (taken) => refuted(taken) !== undefined });
    expect(run && `${refuted(run.at(-1)!)}: ${told(run)}`).toBeNull();
  });

  /** Without this rule, a run refutes it: the search would have found one. */
  const HELD_BY: Readonly<Partial<Record<keyof typeof ALWAYS, MutantId>>> = {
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
    const is = ALWAYS[claim as keyof typeof ALWAYS].broken;
    const servers = rule === 'halfIsEnough' ? 4 : 3;
    const { run } = search({ start: { servers, unsafe: [rule] }, bounds: { term: 3, entries: 2, steps: 10 }, is });
    expect(run).not.toBeNull();
  });

  /** One server before and after a step that no rule takes. */
  const changes = (before: Omit<Given, 'id'>, after: Omit<Given, 'id'>): Taken<Known> => {
    const clusterWith = (given: Omit<Given, 'id'>) => {
      return { ...clusterOf(start), servers: [serverGiven({ id: 1, ...given }, defaultOptions(3))] };
    };
    return { before: clusterWith(before), choice: { do: 'timeout', server: 1 }, events: [], after: clusterWith(after) };
  };
  const leader = { role: 'leader', currentTerm: 1, log: [1, 1] } as const;

  test.each([
    ['leads-until-a-later-term', changes(leader, { currentTerm: 1 })],
    ['leaders-only-append', changes(leader, { ...leader, log: [1] })],
    ['followers-learn-of-commits', changes({ log: [1] }, { log: [1], commitIndex: 1 })],
  ] as const)('%s: refuted by a step that no rule takes', (claim, step) => {
    expect(ALWAYS[claim].broken(step)).toBe(true);
  });
});

test.each(Object.entries(CLAIMS))('%s', (_, claim) => {
  const { run } = search({ ...claim, bounds: deeper(claim.bounds) });
  if (claim.holds === 'can') expect(run, claim.says).not.toBeNull();
  else expect(run && told(run), claim.says).toBeNull();
});
