/**
 * Runs each counterexample twice: it is harmless with the correct rules, and fails when one rule is broken. This shows
 * why each rule is needed, and that each one can be replaced by itself.
 *
 * On a `Cluster`, `take` removes messages from the network, `arrive` delivers removed messages, `talk` delivers all
 * messages between two servers, and `client` sends a write. `oracle.broken` holds the violated safety properties.
 */
import { expect, test } from 'vitest';
import { brokenRuleText } from '../../narration/rules/broken-rule-text.ts';
import { MUTANT_IDS, type MutantId, rulesWith, MUTANTS } from '../mutants/index.ts';
import { CLIENT_MUTANTS } from '../mutants/clients.ts';
import { Cluster } from '../testing/cluster.ts';
import { SAFETY_COUNTEREXAMPLES, write } from '../testing/safety-counterexamples.ts';
import { MEMBERSHIP_COUNTEREXAMPLES } from '../testing/membership-counterexamples.ts';
import { AVAILABILITY_COUNTEREXAMPLES } from '../testing/availability-counterexamples.ts';

const titleOf = (disabledRule: MutantId): string =>
  `${MUTANTS[disabledRule].number}: ${brokenRuleText(disabledRule).label}`;

const safetyCounterexamples = [...SAFETY_COUNTEREXAMPLES, ...MEMBERSHIP_COUNTEREXAMPLES];
test.each(safetyCounterexamples.map((run) => [titleOf(run.off), run] as const))(
  '%s',
  (_, { off: disabledRule, violates, setup, run }) => {
    const correctCluster = new Cluster(setup);
    run(correctCluster);
    expect([...correctCluster.oracle.broken]).toEqual([]);
    const mutantCluster = new Cluster({ ...setup, options: { ...setup.options, rules: rulesWith([disabledRule]) } });
    run(mutantCluster);
    expect([...mutantCluster.oracle.broken]).toContain(violates);
  },
);

const availabilityCases = AVAILABILITY_COUNTEREXAMPLES.map(
  (run) => [`${titleOf(run.off)}: the cluster makes no progress, but safety holds`, run] as const,
);
test.each(availabilityCases)('%s', (_, { off: disabledRule, setup, run, reachesGoal }) => {
  const correctCluster = new Cluster(setup);
  run(correctCluster);
  expect(reachesGoal(correctCluster)).toBe(true);
  const mutantCluster = new Cluster({ ...setup, options: { ...setup.options, rules: rulesWith([disabledRule]) } });
  run(mutantCluster);
  expect(reachesGoal(mutantCluster)).toBe(false);
  for (const { oracle } of [correctCluster, mutantCluster]) expect([...oracle.broken]).toEqual([]);
});

test(titleOf('fixedTimeouts'), () => {
  expect(rulesWith(['fixedTimeouts']).electionTimeout(231_000, 150_000)).toBe(150_000);
});

test(`${titleOf('ignoresTermOfReplies')}: a stale leader does not step down, but safety holds`, () => {
  const run = (disabledRules: readonly MutantId[]) => {
    const cluster = new Cluster({ servers: 3, options: { rules: rulesWith(disabledRules) } });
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
  const run = (disabledRules: readonly MutantId[]) => {
    const cluster = new Cluster({ servers: 3, options: { rules: rulesWith(disabledRules) } });
    cluster.elect(1, 2);
    write(cluster, 1, 3);
    cluster.heartbeat(1);
    const delayedMessages = cluster.take((sent) => sent.to === 2);
    for (let i = 0; i < 2; i++) write(cluster, 1, 2, 3);
    cluster.heartbeat(1);
    cluster.deliver(1, 2);
    cluster.arrive(delayedMessages);
    return cluster;
  };
  const stateOf = (cluster: Cluster) => cluster.server(2).volatile;
  expect(stateOf(run([]))).toMatchObject({ commitIndex: 3, lastApplied: 3 });
  expect(stateOf(run(['lowersCommitIndex']))).toMatchObject({ commitIndex: 1, lastApplied: 3 });
  expect([...run(['lowersCommitIndex']).oracle.broken]).toEqual([]);
});

test('every mutant has a test, in this file or elsewhere in this folder', () => {
  const testedHere = [...safetyCounterexamples, ...AVAILABILITY_COUNTEREXAMPLES].map(({ off }) => off);
  const harmlessMutants = ['fixedTimeouts', 'ignoresTermOfReplies', 'lowersCommitIndex'];
  const testedInOtherFiles = ['commitsByCount', 'wantsLongerLog', 'timerHearsRefusals', ...Object.keys(CLIENT_MUTANTS)];
  expect([...testedHere, ...harmlessMutants, ...testedInOtherFiles].sort()).toEqual([...MUTANT_IDS].sort());
});
