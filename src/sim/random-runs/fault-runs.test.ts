import { describe, expect, test } from 'vitest';
import { isJoint } from '../../raft/core/configuration.ts';
import { MUTANT_IDS, type MutantId } from '../../raft/mutants/index.ts';
import { CLIENT_MUTANTS } from '../../raft/mutants/clients.ts';
import { cases } from '../../dev/testing/cases.ts';
import type { CommittedRecord } from '../state/ghost.ts';
import { toArray } from '../index.ts';
import { simulateFaultRun } from './fault-runs.ts';

/** The number of seeds in each test. */
const BATCH = 100;

describe('random faults cause no violation, and after healing a stable leader commits a write', () => {
  const batches = Array.from({ length: cases(3) }, (_, i) => 1 + i * BATCH);
  test.each(batches)('seeds from %i', (from) => {
    for (let seed = from; seed < from + BATCH; seed++) {
      const { violations, missing } = simulateFaultRun(seed);
      const failed = violations.length > 0 || missing !== '';
      // `npm run raftarium -- swarm --seeds <seed>` prints a link to the run.
      expect(failed ? JSON.stringify({ seed, violations, missing }) : '').toBe('');
    }
  });
});

test(
  'the runs include membership changes, joint consensus, and changes that a later leader commits',
  { tags: ['slow'] },
  () => {
    const seen = { changes: 0, joint: 0, inherited: 0 };
    for (let seed = 1; seed <= 100; seed++) {
      let rows: readonly CommittedRecord[] = [];
      simulateFaultRun(seed, { watch: ({ ghost }) => void (rows = toArray(ghost!.ledger)) });
      for (const { entry, committedIn } of rows) {
        if (entry.payload.kind !== 'configuration') continue;
        seen.changes++;
        if (isJoint(entry.payload.configuration)) seen.joint++;
        if (committedIn > entry.term) seen.inherited++;
      }
    }
    expect(seen.changes).toBeGreaterThan(50);
    expect(seen.joint).toBeGreaterThan(3);
    expect(seen.inherited).toBeGreaterThan(1);
  },
);

/**
 * Broken rules that this few random runs don't catch. The first two need a specific order of messages, which a scenario
 * sets up. The others cause only delays or harmless oddities. All of them are tested next to their rules.
 */
const RARE: readonly MutantId[] = [
  'commitsOwnEnd',
  'countsLateReplies',
  'timerHearsRefusals',
  'timerHearsPreVotes',
  'lowersCommitIndex',
  'refusesBelowSnapshot',
  'ignoresSuccessor',
  'addsBehind',
];

/**
 * The first seed to try, for rules that take long to catch from seed 1. If it stops failing, the search continues from
 * there.
 */
const FIRST_SEED: Partial<Record<MutantId, number>> = {
  forgetsVote: 394,
  countsLateVotes: 76,
  installsOlder: 151,
  dropsLogForSnapshot: 2119,
  leadsUnheard: 325,
  switchesDirectly: 133,
  countsUnion: 85,
  newMembersDecide: 310,
  changesAgainAtOnce: 57,
  changesBeforeCommit: 2666,
};

function isCaught(brokenRule: MutantId): boolean {
  const first = FIRST_SEED[brokenRule] ?? 1;
  for (let seed = first; seed < first + 2000; seed++) {
    const { violations, missing } = simulateFaultRun(seed, { unsafe: [brokenRule] });
    if (violations.length > 0 || missing !== '') return true;
  }
  return false;
}

describe('random runs catch the broken rule', { tags: ['slow'] }, () => {
  // Rules that affect only clients are tested in `client-runs.test.ts`.
  test.each(MUTANT_IDS.filter((name) => !RARE.includes(name) && !(name in CLIENT_MUTANTS)))('%s', (name) => {
    expect(isCaught(name)).toBe(true);
  });
});
