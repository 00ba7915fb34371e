/**
 * Runs each counterexample twice: it is harmless with the correct rules, and fails when one rule is broken. This shows
 * why each rule is needed, and that each one can be replaced by itself.
 */
import { expect, test } from 'vitest';
import { MUTANT_IDS, type MutantId, rulesWith, MUTANTS } from '../mutants/index.ts';
import { CLIENT_MUTANTS } from '../mutants/clients.ts';
import { Cluster } from '../testing/cluster.ts';
import { SAFETY_COUNTEREXAMPLES, write } from '../testing/safety-counterexamples.ts';
import { MEMBERSHIP_COUNTEREXAMPLES } from '../testing/membership-counterexamples.ts';
import { AVAILABILITY_COUNTEREXAMPLES } from '../testing/availability-counterexamples.ts';

const titleOf = (off: MutantId): string => `${MUTANTS[off].number}: ${MUTANTS[off].label}`;

const safetyCounterexamples = [...SAFETY_COUNTEREXAMPLES, ...MEMBERSHIP_COUNTEREXAMPLES];
test.each(safetyCounterexamples.map((run) => [titleOf(run.off), run] as const))(
  '%s',
  (_, { off, violates, setup, run }) => {
    const correct = new Cluster(setup);
    run(correct);
    expect([...correct.oracle.broken]).toEqual([]);
    const mutant = new Cluster({ ...setup, options: { ...setup.options, rules: rulesWith([off]) } });
    run(mutant);
    expect([...mutant.oracle.broken]).toContain(violates);
  },
);

const availabilityCases = AVAILABILITY_COUNTEREXAMPLES.map(
  (run) => [`${titleOf(run.off)}: the cluster makes no progress, but safety holds`, run] as const,
);
test.each(availabilityCases)('%s', (_, { off, setup, run, reachesGoal }) => {
  const correct = new Cluster(setup);
  run(correct);
  expect(reachesGoal(correct)).toBe(true);
  const mutant = new Cluster({ ...setup, options: { ...setup.options, rules: rulesWith([off]) } });
  run(mutant);
  expect(reachesGoal(mutant)).toBe(false);
  for (const { oracle } of [correct, mutant]) expect([...oracle.broken]).toEqual([]);
});

test(titleOf('fixedTimeouts'), () => {
  expect(rulesWith(['fixedTimeouts']).electionTimeout(231_000, 150_000)).toBe(150_000);
});

test(`${titleOf('ignoresTermOfReplies')}: a stale leader does not step down, but safety holds`, () => {
  const run = (off: readonly MutantId[]) => {
    const cluster = new Cluster({ servers: 3, options: { rules: rulesWith(off) } });
    cluster.elect(1, 2);
    cluster.elect(2, 3);
    cluster.client(1);
    cluster.talk(1, 3);
    return cluster;
  };
  expect(run([]).isLeader(1)).toBe(false);
  expect(run(['ignoresTermOfReplies']).isLeader(1)).toBe(true);
  expect([...run(['ignoresTermOfReplies']).oracle.broken]).toEqual([]);
});

/** The published TLA+ specification allows this. It is safe, but lastApplied ends up above commitIndex. */
test(`${titleOf('lowersCommitIndex')}: commitIndex drops below lastApplied, but safety holds`, () => {
  const run = (off: readonly MutantId[]) => {
    const cluster = new Cluster({ servers: 3, options: { rules: rulesWith(off) } });
    cluster.elect(1, 2);
    write(cluster, 1, 3);
    cluster.heartbeat(1);
    const late = cluster.take((sent) => sent.to === 2);
    for (let i = 0; i < 2; i++) write(cluster, 1, 2, 3);
    cluster.heartbeat(1);
    cluster.deliver(1, 2);
    cluster.arrive(late);
    return cluster;
  };
  const stateOf = (cluster: Cluster) => cluster.server(2).volatile;
  expect(stateOf(run([]))).toMatchObject({ commitIndex: 3, lastApplied: 3 });
  expect(stateOf(run(['lowersCommitIndex']))).toMatchObject({ commitIndex: 1, lastApplied: 3 });
  expect([...run(['lowersCommitIndex']).oracle.broken]).toEqual([]);
});

test('every mutant has a test, in this file or elsewhere in this folder', () => {
  const testedHere = [...safetyCounterexamples, ...AVAILABILITY_COUNTEREXAMPLES].map(({ off }) => off);
  const harmless = ['fixedTimeouts', 'ignoresTermOfReplies', 'lowersCommitIndex'];
  const testedInOtherFiles = ['commitsByCount', 'wantsLongerLog', 'timerHearsRefusals', ...Object.keys(CLIENT_MUTANTS)];
  expect([...testedHere, ...harmless, ...testedInOtherFiles].sort()).toEqual([...MUTANT_IDS].sort());
});
