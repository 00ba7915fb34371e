/**
 * Random runs with timeouts, reordered, lost and duplicated messages, crashes, slow disks, snapshots, leadership
 * transfers and membership changes.
 */
import * as fc from 'fast-check';
import type { Options, ReadMode } from '../core/types.ts';
import { Cluster } from './cluster.ts';

export interface RandomStep {
  /** From 0 to 99. Selects the kind of event: each kind has a range, whose width is its probability in percent. */
  readonly action: number;
  /** Selects the server or message that the event affects. */
  readonly operand: number;
}

const stepsOf = (action: fc.Arbitrary<number>): fc.Arbitrary<RandomStep[]> =>
  fc.array(fc.record({ action, operand: fc.nat(999) }), { maxLength: 400, size: 'max' });

export const randomSteps = stepsOf(fc.nat(99));

const MEMBERSHIP_CHANGE_ACTION = 99;

/** Random steps with more frequent membership changes. */
export const randomMembershipSteps = stepsOf(
  fc.oneof({ weight: 15, arbitrary: fc.nat(99) }, { weight: 1, arbitrary: fc.constant(MEMBERSHIP_CHANGE_ACTION) }),
);

/** Every combination of the protocol options. */
export const anyOptions: fc.Arbitrary<Partial<Options>> = fc.record({
  noop: fc.boolean(),
  fastBacktrack: fc.boolean(),
  maxEntries: fc.constantFrom(1, 2, 64),
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  stickiness: fc.boolean(),
  // The number of chunks in a snapshot.
  snapshotParts: fc.constantFrom(1, 3),
  // Whether a configuration takes effect when it is applied instead of when it is appended.
  configurationAtApply: fc.boolean(),
});

/** `newServers` is the number of servers outside the initial configuration. With none, the membership never changes. */
export function randomRun(
  steps: readonly RandomStep[],
  servers: number,
  options: Partial<Options> = {},
  newServers = 0,
): Cluster {
  const cluster = new Cluster({ servers, options, slowDisks: true, newServers });
  for (const choice of steps) performStep(cluster, choice);
  return cluster;
}

/** Like `randomRun`, with leases, an advancing clock, and occasional reads in any mode on any server. */
export function randomRunWithReads(steps: readonly RandomStep[], options: Partial<Options>): Cluster {
  const cluster = new Cluster({ servers: 3, options: { ...options, leases: true } });
  steps.forEach((choice, i) => {
    performStep(cluster, choice);
    cluster.now += 2;
    if (i % 8 === 0)
      // The last argument is the highest log index that the client has seen.
      cluster.sendRead(1 + (choice.operand % 3), READ_MODES[choice.operand % READ_MODES.length]!, choice.action % 2);
  });
  return cluster;
}
const READ_MODES: readonly ReadMode[] = ['any', 'leader', 'readIndex', 'lease', 'follower'];

function performStep(cluster: Cluster, { action, operand }: RandomStep): void {
  const { ids } = cluster;
  const server = ids[operand % ids.length]!;
  // Prefer a leader, even a stale one, because other servers would ignore most of these inputs.
  const leaders = ids.filter((id) => cluster.isLeader(id));
  const leader = leaders[operand % leaders.length] ?? server;
  const pickedMessage = cluster.messagesInFlight[operand % Math.max(1, cluster.messagesInFlight.length)];
  const isPicked = (sent: unknown) => sent === pickedMessage;
  if (action < 54) cluster.deliverMessages(cluster.removeMessages(isPicked));
  else if (action < 56) cluster.removeMessages(isPicked);
  // Delivering a message without removing it duplicates it.
  else if (action < 59 && pickedMessage !== undefined) cluster.deliverMessages([pickedMessage]);
  else if (action < 82) cluster.flushDisk(server, 1 + (operand % 4));
  else if (action < 84) cluster.fireElectionTimer(server);
  else if (action < 86) cluster.passMinElectionTimeout(server);
  else if (action < 89) cluster.sendHeartbeats(leader);
  else if (action < 94) cluster.sendWrite(leader);
  else if (action < 97) cluster.compact(server);
  else if (action < 98) cluster.transferLeadership(leader, ids[Math.trunc(operand / ids.length) % ids.length]!);
  else if (action < 99) {
    cluster.crash(server);
    cluster.restart(server);
  } else if (ids.length > cluster.options.voters.length) {
    // Each base-3 digit of `operand` makes one server a voter, a learner or a non-member.
    const roles = ids.map((_, i) => Math.trunc(operand / 3 ** i) % 3);
    const serversWithRole = (role: number) => ids.filter((_, i) => roles[i] === role);
    cluster.changeMembers(leader, { voters: serversWithRole(0), learners: serversWithRole(1) });
  }
}
