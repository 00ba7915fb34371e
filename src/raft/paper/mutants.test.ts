/**
 * Each of these runs is harmless in Raft as published and breaks a safety property when exactly one rule is replaced:
 * what every rule is there for, and a proof that every rule can be replaced.
 */
import { expect, test } from 'vitest';
import { MUTANT_IDS, type MutantId, rulesWith, MUTANTS } from '../mutants/index.ts';
import { CLIENT_MUTANTS } from '../mutants/clients.ts';
import { Cluster } from '../testing/cluster.ts';
import { SAFETY_COUNTEREXAMPLES, write } from '../testing/safety-counterexamples.ts';
import { MEMBERSHIP_COUNTEREXAMPLES } from '../testing/membership-counterexamples.ts';
import { AVAILABILITY_COUNTEREXAMPLES } from '../testing/availability-counterexamples.ts';

const titleOf = (off: MutantId): string => `${MUTANTS[off].number}: ${MUTANTS[off].label}`;

const exposing = [...SAFETY_COUNTEREXAMPLES, ...MEMBERSHIP_COUNTEREXAMPLES];
test.each(exposing.map((run) => [titleOf(run.off), run] as const))('%s', (_, { off, falls, setup, run }) => {
  const sound = new Cluster(setup);
  run(sound);
  expect([...sound.oracle.broken]).toEqual([]);
  const mutant = new Cluster({ ...setup, options: { ...setup.options, rules: rulesWith([off]) } });
  run(mutant);
  expect([...mutant.oracle.broken]).toContain(falls);
});

const stuck = AVAILABILITY_COUNTEREXAMPLES.map(
  (run) => [`${titleOf(run.off)}: the cluster gets stuck, and nothing else falls`, run] as const,
);
test.each(stuck)('%s', (_, { off, setup, run, comesAbout }) => {
  const sound = new Cluster(setup);
  run(sound);
  expect(comesAbout(sound)).toBe(true);
  const mutant = new Cluster({ ...setup, options: { ...setup.options, rules: rulesWith([off]) } });
  run(mutant);
  expect(comesAbout(mutant)).toBe(false);
  for (const { oracle } of [sound, mutant]) expect([...oracle.broken]).toEqual([]);
});

test(titleOf('fixedTimeouts'), () => {
  expect(rulesWith(['fixedTimeouts']).electionTimeout(231_000, 150_000)).toBe(150_000);
});

test(`${titleOf('ignoresTermOfReplies')}: it goes on leading a term that is over, and nothing else falls`, () => {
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

/** As the published TLA+ specification has it: nothing is unsafe, but a server has then applied what it calls open. */
test(`${titleOf('lowersCommitIndex')}: below lastApplied, and nothing else falls (trap 24)`, () => {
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

test('every rule that can be switched off has its run: here, in Figure 8, among the traps, or in §8', () => {
  const here = [...exposing, ...AVAILABILITY_COUNTEREXAMPLES].map(({ off }) => off);
  const harmless = ['fixedTimeouts', 'ignoresTermOfReplies', 'lowersCommitIndex'];
  const elsewhere = ['commitsByCount', 'wantsLongerLog', 'timerHearsRefusals', ...Object.keys(CLIENT_MUTANTS)];
  expect([...here, ...harmless, ...elsewhere].sort()).toEqual([...MUTANT_IDS].sort());
});
