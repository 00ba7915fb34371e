/**
 * A run in which anything may happen next: timers, deliveries in any order, losses, copies, crashes, slow disks, snapshots,
 * transfers of leadership, changes of the members.
 */
import * as fc from 'fast-check';
import type { Options, ReadMode } from '../core/types.ts';
import { Cluster } from './cluster.ts';

export interface RandomStep {
  readonly what: number;
  readonly who: number;
}

const choicesOf = (what: fc.Arbitrary<number>): fc.Arbitrary<RandomStep[]> =>
  fc.array(fc.record({ what, who: fc.nat(999) }), { maxLength: 400, size: 'max' });

export const randomSteps = choicesOf(fc.nat(99));

/** The members change more often than other things do. */
export const randomMembershipSteps = choicesOf(
  fc.oneof({ weight: 15, arbitrary: fc.nat(99) }, { weight: 1, arbitrary: fc.constant(99) }),
);

/** What whoever runs Raft may choose: each thing by itself, in every combination. */
export const anyOptions: fc.Arbitrary<Partial<Options>> = fc.record({
  noop: fc.boolean(),
  fastBacktrack: fc.boolean(),
  maxEntries: fc.constantFrom(1, 2, 64),
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  stickiness: fc.boolean(),
  snapshotParts: fc.constantFrom(1, 3),
  membersAtApply: fc.boolean(),
});

/** With `newcomers` the members change as well. */
export function randomRun(
  steps: readonly RandomStep[],
  servers: number,
  options: Partial<Options> = {},
  newcomers = 0,
): Cluster {
  const cluster = new Cluster({ servers, options, slowDisks: true, newcomers });
  for (const choice of steps) happen(cluster, choice);
  return cluster;
}

/** The same with a read now and then, in any way and at any server, while time passes. */
export function randomRunWithReads(steps: readonly RandomStep[], options: Partial<Options>): Cluster {
  const cluster = new Cluster({ servers: 3, options: { ...options, leases: true } });
  steps.forEach((choice, i) => {
    happen(cluster, choice);
    cluster.now += 2;
    if (i % 8 === 0) cluster.read(1 + (choice.who % 3), WAYS[choice.who % WAYS.length]!, choice.what % 2);
  });
  return cluster;
}
const WAYS: readonly ReadMode[] = ['any', 'leader', 'readIndex', 'lease', 'follower'];

function happen(cluster: Cluster, { what, who }: RandomStep): void {
  const { ids } = cluster;
  const server = ids[who % ids.length]!;
  // Whoever leads, of an old term too: elsewhere most of what a leader does would come to nothing.
  const leaders = ids.filter((id) => cluster.isLeader(id));
  const leader = leaders[who % leaders.length] ?? server;
  const picked = cluster.inFlight[who % Math.max(1, cluster.inFlight.length)];
  const isPicked = (sent: unknown) => sent === picked;
  if (what < 54) cluster.arrive(cluster.take(isPicked));
  else if (what < 56) cluster.take(isPicked);
  else if (what < 59 && picked !== undefined) cluster.arrive([picked]);
  else if (what < 82) cluster.flush(server, 1 + (who % 4));
  else if (what < 84) cluster.timeout(server);
  else if (what < 86) cluster.silence(server);
  else if (what < 89) cluster.heartbeat(leader);
  else if (what < 94) cluster.client(leader);
  else if (what < 97) cluster.compact(server);
  else if (what < 98) cluster.transfer(leader, ids[Math.trunc(who / ids.length) % ids.length]!);
  else if (what < 99) {
    cluster.crash(server);
    cluster.restart(server);
  } else if (ids.length > cluster.options.voters.length) {
    // Every server becomes a voter, a learner, or none: a digit to base 3 for each.
    const standing = ids.map((_, i) => Math.trunc(who / 3 ** i) % 3);
    const those = (wanted: number) => ids.filter((_, i) => standing[i] === wanted);
    cluster.changeMembers(leader, those(0), those(1));
  }
}
