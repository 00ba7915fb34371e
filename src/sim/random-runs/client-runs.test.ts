/** @module-tag slow */
import { expect, test } from 'vitest';
import { DISABLED_CLIENT_RULES } from '#raft/disabled-rules/clients.ts';
import { FIRST_SEED, scaledCaseCount } from '#dev/testing/cases.ts';
import { isStale } from '../clients/stale-reads.ts';
import { advanceTo, createWorld, toArray } from '../index.ts';
import { simulateClientRun, type ClientRunOptions, SAFE_READ_MODES } from './client-runs.ts';

const SEEDS_PER_TEST = 50;

test.each(Array.from({ length: scaledCaseCount(2) }, (_, i) => FIRST_SEED + i * SEEDS_PER_TEST))(
  'with safe read modes and retries, every history is linearizable and reads get responses (seeds from %i)',
  (firstSeed) => {
    const observedValues = new Set<string | null>();
    for (let seed = firstSeed; seed < firstSeed + SEEDS_PER_TEST; seed++) {
      const { violations, livenessFailure, verdict, operations } = simulateClientRun(seed);
      // `npm run raftarium -- swarm --reads safe --seeds <seed>` prints a link to the run.
      expect([seed, violations, livenessFailure, verdict.kind]).toEqual([seed, [], '', 'linearizable']);
      for (const { readMode, remark, outcome } of operations) observedValues.add(readMode).add(remark).add(outcome);
    }
    // The runs must cover every safe read mode, a cached response, an expired session and an unknown outcome.
    expect([...observedValues]).toEqual(expect.arrayContaining([...SAFE_READ_MODES, 'repeated', 'expired', 'unknown']));
  },
);

const UNSAFE_SETUPS: [string, ClientRunOptions][] = [
  ['reads from any server', { readModes: ['any'] }],
  ['local reads at a leader', { readModes: ['leader'] }],
  ['leases with unbounded clock drift', { readModes: ['lease'], allowsClockFaults: true }],
  // 'blind' clients retry writes without a session.
  ['retries without sessions', { retryPolicy: 'blind' }],
];
for (const disabledRule of Object.keys(DISABLED_CLIENT_RULES) as (keyof typeof DISABLED_CLIENT_RULES)[])
  UNSAFE_SETUPS.push([disabledRule, { extraDisabledRules: [disabledRule], readModes: ['lease'] }]);

test.each(UNSAFE_SETUPS)(
  'some history is not linearizable, although all five safety properties hold: %s',
  (_, options) => {
    let result = simulateClientRun(1, options);
    for (let seed = 2; seed <= 300 && result.verdict.kind === 'linearizable'; seed++)
      result = simulateClientRun(seed, options);
    expect([result.verdict.kind, result.violations]).toEqual(['notLinearizable', []]);
  },
);

test('no read in a safe mode is marked as stale, even with cached responses and expired sessions', () => {
  for (let seed = 1; seed <= 30; seed++) {
    const { run, now } = simulateClientRun(seed, { retryPolicy: 'sessions' });
    const world = createWorld(run);
    advanceTo(world, now);
    expect([seed, toArray(world.clients.finishedOperations).filter((read) => isStale(world, read))]).toEqual([
      seed,
      [],
    ]);
  }
});
