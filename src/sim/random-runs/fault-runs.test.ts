import { describe, expect, test } from 'vitest';
import { isJoint } from '../../raft/core/configuration.ts';
import { MUTANT_IDS, type MutantId } from '../../raft/mutants/index.ts';
import { CLIENT_MUTANTS } from '../../raft/mutants/clients.ts';
import { cases } from '../../dev/testing/cases.ts';
import type { CommittedRecord } from '../state/ghost.ts';
import { toArray } from '../index.ts';
import { simulateFaultRun } from './fault-runs.ts';

/** Seeds of one test: a failure names them together. */
const BATCH = 100;

describe('whatever happens, nothing is broken, and a majority that is mended has a leader that stays and commits', () => {
  const batches = Array.from({ length: cases(3) }, (_, i) => 1 + i * BATCH);
  test.each(batches)('seeds from %i', (from) => {
    for (let seed = from; seed < from + BATCH; seed++) {
      const { violations, missing } = simulateFaultRun(seed);
      const failed = violations.length > 0 || missing !== '';
      // `npm run raftarium -- swarm --seeds <seed>` gives a link that opens the run.
      expect(failed ? JSON.stringify({ seed, violations, missing }) : '').toBe('');
    }
  });
});

test(
  'the members change in these lives, also by way of both majorities, and some changes end under another leader',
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
 * What a swarm this small does not meet: the first two need a coincidence of messages that a scenario arranges, the others
 * cost time or a look and no safety. They have their tests beside the rules.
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

/** Where a look at seeds from 1 on would take long, the seed that shows it. Another one follows if that is so no more. */
const SHOWN_BY: Partial<Record<MutantId, number>> = {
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

function caught(off: MutantId): boolean {
  const first = SHOWN_BY[off] ?? 1;
  for (let seed = first; seed < first + 2000; seed++) {
    const { violations, missing } = simulateFaultRun(seed, { unsafe: [off] });
    if (violations.length > 0 || missing !== '') return true;
  }
  return false;
}

describe('a broken rule is caught', { tags: ['slow'] }, () => {
  // What only a client notices is for `client-runs.test.ts`.
  test.each(MUTANT_IDS.filter((name) => !RARE.includes(name) && !(name in CLIENT_MUTANTS)))('%s', (name) => {
    expect(caught(name)).toBe(true);
  });
});
