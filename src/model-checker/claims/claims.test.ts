/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { sweptSearches } from '#dev/testing/release/swept-content.ts';
import { defaultOptions, type DisabledRuleId, serverFromSpec } from '#raft/index.ts';
import type { CommitGhostState } from '../engine/setup/commit-ghost.ts';
import type { ModelStep } from '../engine/model/types.ts';
import { createInitialCluster } from '../engine/setup/initial-cluster.ts';
import { runStandaloneSearch } from '../engine/testing/whole-search.ts';
import { extendedBounds } from '../engine/testing/extended-bounds.ts';
import { runText } from '../engine/testing/run-text.ts';
import { INVARIANT_CLAIMS, CLAIMS } from './index.ts';
import type { ServerSpec } from '#raft/server-spec.ts';

const initialCluster = { servers: 3 };

describe('invariant claims', () => {
  // `extendedBounds` gives the bounds to test with, and `CommitGhostState` records each term's leader and the committed
  // entries.
  const invariants = Object.entries(INVARIANT_CLAIMS);
  /** Returns the id of the first invariant that the step violates. A step that changes nothing is skipped. */
  const firstViolatedInvariant = (step: ModelStep<CommitGhostState>): string | undefined =>
    step.after === step.before ? undefined : invariants.find(([, { isViolatedBy }]) => isViolatedBy(step))?.[0];

  const BOUNDS = [
    ['the four terms that Figure 8 needs', { term: 4, maxLogLength: 1 }],
    ['three terms and two entries', { term: 3, maxLogLength: 2, steps: 11 }],
    ['one delayed message', { term: 2, maxLogLength: 1, messagesInFlight: 1, steps: 11 }],
  ] as const;

  test.each(sweptSearches(BOUNDS, 1))('no run violates an invariant with %s', (_, bounds) => {
    const { run } = runStandaloneSearch({
      initialCluster,
      bounds: { ...extendedBounds(bounds), partialBatches: true },
      matchesStep: (step) => firstViolatedInvariant(step) !== undefined,
    });
    expect(run && `${firstViolatedInvariant(run.at(-1)!)}: ${runText(run)}`).toBeNull();
  });

  /**
   * For each invariant, a disabled rule that violates it. This shows that the search can detect a violation. Each value
   * names the bug that replaces the rule: for example, `comparesLength` compares logs only by length, and
   * `commitsByCount` commits entries from earlier terms by counting replicas.
   */
  const VIOLATING_RULES: Readonly<Partial<Record<keyof typeof INVARIANT_CLAIMS, DisabledRuleId>>> = {
    'one-leader-per-term': 'votesTwice',
    'one-vote-per-term': 'forgetsVote',
    'terms-only-grow': 'forgetsTerm',
    'no-vote-for-outdated-log': 'comparesLength',
    'commits-with-a-majority': 'halfIsEnough',
    'commits-need-current-term-entry': 'commitsByCount',
    'latest-leader-has-committed-entries': 'votesForAnyLog',
    'committed-entries-never-conflict': 'skipsCheckOnHeartbeat',
    'commit-index-grows': 'lowersCommitIndex',
    'applies-only-committed-entries': 'lowersCommitIndex',
    'same-entry-same-log': 'appendsUnchecked',
    'terms-grow-along-a-log': 'forgetsTerm',
    'only-leaders-change-logs': 'truncatesAlways',
    'removes-only-by-replacing': 'truncatesAlways',
    'stale-requests-change-nothing': 'acceptsOldLeader',
  };

  test.each(Object.entries(VIOLATING_RULES))('%s is violated with the disabled rule %s', (claim, rule) => {
    const isViolation = INVARIANT_CLAIMS[claim as keyof typeof INVARIANT_CLAIMS].isViolatedBy;
    const servers = rule === 'halfIsEnough' ? 4 : 3;
    const { run } = runStandaloneSearch({
      initialCluster: { servers, disabledRules: [rule] },
      bounds: { term: 3, maxLogLength: 2, steps: 10 },
      matchesStep: isViolation,
    });
    expect(run).not.toBeNull();
  });

  /** Builds an artificial step that changes one server from `before` to `after`. */
  const artificialStep = (
    before: Omit<ServerSpec, 'id'>,
    after: Omit<ServerSpec, 'id'>,
  ): ModelStep<CommitGhostState> => {
    const clusterWith = (spec: Omit<ServerSpec, 'id'>) => {
      return {
        ...createInitialCluster(initialCluster),
        servers: [serverFromSpec({ id: 1, ...spec }, defaultOptions(3))],
      };
    };
    return { before: clusterWith(before), choice: { do: 'timeout', server: 1 }, events: [], after: clusterWith(after) };
  };
  const leader = { role: 'leader', currentTerm: 1, log: [1, 1] } as const;

  test.each([
    ['leader-stays-until-higher-term', artificialStep(leader, { currentTerm: 1 })],
    ['leaders-only-append', artificialStep(leader, { ...leader, log: [1] })],
    ['followers-learn-of-commits', artificialStep({ log: [1] }, { log: [1], commitIndex: 1 })],
  ] as const)('%s is violated by an artificial step that the protocol never takes', (claim, step) => {
    expect(INVARIANT_CLAIMS[claim].isViolatedBy(step)).toBe(true);
  });
});

test.each(Object.entries(CLAIMS))('a search confirms the claim %s', (_, claim) => {
  const { run } = runStandaloneSearch({ ...claim, bounds: { ...extendedBounds(claim.bounds), partialBatches: true } });
  if (claim.kind === 'reachable') expect(run, claim.statement).not.toBeNull();
  else expect(run && runText(run), claim.statement).toBeNull();
});
