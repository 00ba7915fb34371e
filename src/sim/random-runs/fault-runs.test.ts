/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { isJoint } from '#raft/core/configuration.ts';
import { DISABLED_RULE_IDS, type DisabledRuleId } from '#raft/disabled-rules/index.ts';
import { DISABLED_CLIENT_RULES } from '#raft/disabled-rules/clients.ts';
import { FIRST_SEED, scaledCaseCount } from '#dev/testing/cases.ts';
import { toArray, type World } from '../index.ts';
import { simulateFaultRun } from './fault-runs.ts';

/** The number of seeds in each test. */
const SEEDS_PER_TEST = 100;

describe('random faults cause no violation, and after healing a stable leader commits a write', () => {
  const firstSeeds = Array.from({ length: scaledCaseCount(3) }, (_, i) => FIRST_SEED + i * SEEDS_PER_TEST);
  test.each(firstSeeds)('seeds from %i', (firstSeed) => {
    for (let seed = firstSeed; seed < firstSeed + SEEDS_PER_TEST; seed++) {
      const { violations, livenessFailure } = simulateFaultRun(seed);
      const failed = violations.length > 0 || livenessFailure !== '';
      // `npm run raftarium -- swarm --seeds <seed>` prints a link to the run.
      expect(failed ? JSON.stringify({ seed, violations, livenessFailure }) : '').toBe('');
    }
  });
});

test('the runs include membership changes, joint consensus, and changes that a later leader commits', () => {
  const counts = { changes: 0, joint: 0, inherited: 0 };
  const isEnough = () => counts.changes > 50 && counts.joint > 3 && counts.inherited > 1;
  for (let seed = 1; seed <= SEEDS_PER_TEST && !isEnough(); seed++) {
    let lastWorld: World | undefined;
    simulateFaultRun(seed, { onStep: (world) => void (lastWorld = world) });
    for (const { entry, commitTerm } of toArray(lastWorld!.ghostState!.committedRecords)) {
      if (entry.payload.kind !== 'configuration') continue;
      counts.changes++;
      if (isJoint(entry.payload.configuration)) counts.joint++;
      if (commitTerm > entry.term) counts.inherited++;
    }
  }
  expect(isEnough(), JSON.stringify(counts)).toBe(true);
});

/**
 * Disabled rules that this small number of random runs doesn't catch. The first three need a specific order of messages.
 * The others cause only delays or harmless oddities. All have their own tests, and `raft/disabled-rules` describes each id.
 */
const RARELY_CAUGHT_RULES: readonly DisabledRuleId[] = [
  'commitsToEndOfLog',
  'countsLateReplies',
  'forgetsVoteOnStepDown',
  'trustsOutdatedReplies',
  'learnerCampaigns',
  'deniedVoteResetsTimer',
  'preVoteResetsTimer',
  'lowersCommitIndex',
  'rejectsBelowSnapshot',
  'ignoresTransferTarget',
  'skipsCatchUp',
];

/**
 * The first seed to try, for rules that take long to catch from seed 1. If that seed no longer causes a failure, the
 * search continues with the next seeds.
 */
const FIRST_FAILING_SEED: Partial<Record<DisabledRuleId, number>> = {
  forgetsVote: 394,
  ignoresTermOfReplies: 19,
  countsLateVotes: 76,
  countsDuplicateVotes: 31,
  installsOlder: 151,
  dropsLogForSnapshot: 2119,
  keepsOldConfiguration: 1065,
  leadsWithoutQuorum: 325,
  switchesDirectly: 133,
  countsUnion: 85,
  newMembersDecide: 310,
  overlapsChanges: 57,
  changesBeforeCommit: 2666,
};

function isCaught(disabledRule: DisabledRuleId): boolean {
  const firstSeed = FIRST_FAILING_SEED[disabledRule] ?? 1;
  for (let seed = firstSeed; seed < firstSeed + 2000; seed++) {
    const { violations, livenessFailure } = simulateFaultRun(seed, { extraDisabledRules: [disabledRule] });
    if (violations.length > 0) return true;
    // With any rule off, a known election deadlock counts as a failure, so the run must pass with an unrelated one.
    const control = () => simulateFaultRun(seed, { extraDisabledRules: ['ignoresTransferTarget'] });
    if (livenessFailure !== '' && control().livenessFailure === '') return true;
  }
  return false;
}

describe('random runs catch the disabled rule', () => {
  // Rules that affect only clients are tested in `client-runs.test.ts`.
  test.each(
    DISABLED_RULE_IDS.filter((name) => !RARELY_CAUGHT_RULES.includes(name) && !(name in DISABLED_CLIENT_RULES)),
  )('%s', (name) => {
    expect(isCaught(name)).toBe(true);
  });
});
