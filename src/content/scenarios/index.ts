/** The scenario library, ordered by group and then in teaching order. */
import type { LibraryScenario } from './types.ts';
import rejoinWithPrevote from './availability/rejoin-with-prevote.json?raw';
import rejoinAfterPartition from './availability/rejoin-after-partition.json?raw';
import oneWayPartitionCheckQuorum from './availability/one-way-partition-check-quorum.json?raw';
import oneWayPartitionStickiness from './availability/one-way-partition-stickiness.json?raw';
import oneWayPartitionPrevote from './availability/one-way-partition-prevote.json?raw';
import oneWayPartition from './availability/one-way-partition.json?raw';
import partialConnectivityPrevote from './availability/partial-connectivity-prevote.json?raw';
import partialConnectivity from './availability/partial-connectivity.json?raw';
import isolatedLeaderStepsDown from './availability/isolated-leader-steps-down.json?raw';
import leadershipTransfer from './availability/leadership-transfer.json?raw';
import prevoteWithoutCheckQuorum from './availability/prevote-without-check-quorum.json?raw';
import prevoteCheckQuorum from './availability/prevote-check-quorum.json?raw';
import transferWithStickiness from './availability/transfer-with-stickiness.json?raw';
import transferTargetCrashes from './availability/transfer-target-crashes.json?raw';
import logReplication from './basics/log-replication.json?raw';
import normalElection from './basics/normal-election.json?raw';
import slowFollower from './basics/slow-follower.json?raw';
import commitIndexDecreases from './commit/commit-index-decreases.json?raw';
import commitIndexNeverDecreases from './commit/commit-index-never-decreases.json?raw';
import deposedLeaderCommits from './commit/deposed-leader-commits.json?raw';
import figure8OwnTerm from './commit/figure-8-own-term.json?raw';
import figure8ThreeServers from './commit/figure-8-three-servers.json?raw';
import figure8WithRule from './commit/figure-8-with-rule.json?raw';
import figure8 from './commit/figure-8.json?raw';
import wholeClusterRestart from './commit/whole-cluster-restart.json?raw';
import fourServers from './elections/four-servers.json?raw';
import randomTimeouts from './elections/random-timeouts.json?raw';
import splitVote from './elections/split-vote.json?raw';
import threeServers from './elections/three-servers.json?raw';
import twoServers from './elections/two-servers.json?raw';
import forgottenEntry from './faults/forgotten-entry.json?raw';
import forgottenVote from './faults/forgotten-vote.json?raw';
import minorityPartition from './faults/minority-partition.json?raw';
import leaseFastVoters from './leases/lease-fast-voters.json?raw';
import leasePaused from './leases/lease-paused.json?raw';
import leaseRead from './leases/lease-read.json?raw';
import leaseRestartedVoter from './leases/lease-restarted-voter.json?raw';
import leaseSlowClock from './leases/lease-slow-clock.json?raw';
import leaseOfStalledProcess from './leases/lease-stalled.json?raw';
import leaseWithoutStickiness from './leases/lease-without-stickiness.json?raw';
import figure7FastBacktracking from './logs/figure-7-fast-backtracking.json?raw';
import figure7 from './logs/figure-7.json?raw';
import leaderCrashBeforeAppend from './logs/leader-crash-before-append.json?raw';
import leaderCrashEntryLost from './logs/leader-crash-entry-lost.json?raw';
import leaderCrashEntrySurvives from './logs/leader-crash-entry-survives.json?raw';
import leaderIsolated from './logs/leader-isolated.json?raw';
import addBeforeRemove from './membership/add-before-remove.json?raw';
import addWithoutCatchUp from './membership/add-without-catch-up.json?raw';
import bugOf2015Fixed from './membership/bug-of-2015-fixed.json?raw';
import bugOf2015FiveServers from './membership/bug-of-2015-five-servers.json?raw';
import bugOf2015 from './membership/bug-of-2015.json?raw';
import catchUpFirst from './membership/catch-up-first.json?raw';
import catchUpRounds from './membership/catch-up-rounds.json?raw';
import unresponsiveNewServer from './membership/unresponsive-new-server.json?raw';
import figure10 from './membership/figure-10.json?raw';
import figure11CrashAfter from './membership/figure-11-crash-after.json?raw';
import figure11CrashBefore from './membership/figure-11-crash-before.json?raw';
import figure11CrashLate from './membership/figure-11-crash-late.json?raw';
import figure11 from './membership/figure-11.json?raw';
import learnerVotes from './membership/learner-votes.json?raw';
import learner from './membership/learner.json?raw';
import reusedIdAfterDiskLoss from './membership/reused-id-after-disk-loss.json?raw';
import singleServerChanges from './membership/single-server-changes.json?raw';
import replaceTwoServers from './membership/replace-two-servers.json?raw';
import removeBeforeAdd from './membership/remove-before-add.json?raw';
import removeLeaderOfTwo from './membership/remove-leader-of-two.json?raw';
import removeLeaderTooEarly from './membership/remove-leader-too-early.json?raw';
import removeLeader from './membership/remove-leader.json?raw';
import removedLeaderCounts from './membership/removed-leader-counts.json?raw';
import removedServerStickiness from './membership/removed-server-stickiness.json?raw';
import removedServerPrevote from './membership/removed-server-prevote.json?raw';
import removedServer from './membership/removed-server.json?raw';
import replaceServer from './membership/replace-server.json?raw';
import secondChangeTooEarly from './membership/second-change-too-early.json?raw';
import addThreeUnresponsiveServers from './membership/add-three-unresponsive-servers.json?raw';
import followerRead from './reads/follower-read.json?raw';
import monotonicReads from './reads/monotonic-reads.json?raw';
import newLeaderReadsEarly from './reads/new-leader-reads-early.json?raw';
import newLeaderWaits from './reads/new-leader-waits.json?raw';
import readIndex from './reads/read-index.json?raw';
import readThroughLog from './reads/read-through-log.json?raw';
import readIndexWithoutHeartbeats from './reads/read-index-without-heartbeats.json?raw';
import readOnLaggingFollower from './reads/read-on-lagging-follower.json?raw';
import staleRead from './reads/stale-read.json?raw';
import retryAfterSnapshot from './retries/retry-after-snapshot.json?raw';
import retryWithoutSession from './retries/retry-without-session.json?raw';
import retryWithSession from './retries/retry-with-session.json?raw';
import sessionExpired from './retries/session-expired.json?raw';
import sessionsIgnored from './retries/sessions-ignored.json?raw';
import duplicateCommands from './retries/duplicate-commands.json?raw';
import installSnapshot from './snapshots/install-snapshot.json?raw';
import lateSnapshot from './snapshots/late-snapshot.json?raw';
import takingASnapshot from './snapshots/taking-a-snapshot.json?raw';
import snapshotKeepsSuffix from './snapshots/snapshot-keeps-suffix.json?raw';
import snapshotReplacesLog from './snapshots/snapshot-replaces-log.json?raw';

export { SCENARIO_FAMILIES } from './families.ts';
export type { LibraryScenario } from './types.ts';

/**
 * Links use each `name`, so it can't change, and it doesn't always match the name of the file. `number` is printed at the
 * top of the scenario's golden transcript in the tests, and related scenarios share one. `group` is the file's folder.
 * `claims` are the ids of the statements about all runs that the model checker verifies, and that the scenario's notes
 * rely on. An empty list means that words such as "always" in the notes refer only to this run.
 */
export const SCENARIO_LIBRARY: readonly LibraryScenario[] = [
  {
    name: 'normal-election',
    number: 1,
    group: 'basics',
    text: normalElection,
    claims: ['one-vote-per-term', 'no-vote-for-outdated-log'],
  },
  {
    name: 'log-replication',
    number: 4,
    group: 'basics',
    text: logReplication,
    claims: ['commits-with-a-majority', 'commit-needs-only-a-majority', 'followers-learn-of-commits'],
  },
  {
    name: 'slow-follower',
    number: 5,
    group: 'basics',
    text: slowFollower,
    claims: ['commit-needs-only-a-majority', 'leader-stays-until-higher-term'],
  },
  {
    name: 'split-vote',
    number: 2,
    group: 'elections',
    text: splitVote,
    claims: ['one-vote-per-term', 'a-tie-has-no-leader', 'a-later-term-ends-a-tie'],
  },
  { name: 'random-timeouts', number: 3, group: 'elections', text: randomTimeouts, claims: [] },
  {
    name: 'two-servers',
    number: 29,
    group: 'elections',
    text: twoServers,
    claims: ['commits-with-a-majority', 'leader-stays-until-higher-term'],
  },
  { name: 'three-servers', number: 29, group: 'elections', text: threeServers, claims: ['majority-stays-available'] },
  {
    name: 'four-servers',
    number: 29,
    group: 'elections',
    text: fourServers,
    claims: ['half-is-not-a-majority', 'majority-stays-available'],
  },
  {
    name: 'leader-crash-before-append',
    number: 6,
    group: 'logs',
    text: leaderCrashBeforeAppend,
    claims: ['a-write-can-outlive-its-leader', 'uncommitted-write-can-be-overwritten'],
  },
  {
    name: 'leader-crash-entry-survives',
    number: 6,
    group: 'logs',
    text: leaderCrashEntrySurvives,
    claims: [
      'a-write-can-outlive-its-leader',
      'uncommitted-write-can-be-overwritten',
      'commits-need-current-term-entry',
      'earlier-entries-commit-indirectly',
    ],
  },
  {
    name: 'leader-crash-entry-lost',
    number: 6,
    group: 'logs',
    text: leaderCrashEntryLost,
    claims: ['uncommitted-write-can-be-overwritten', 'only-leaders-change-logs', 'removes-only-by-replacing'],
  },
  {
    name: 'figure-7',
    number: 7,
    group: 'logs',
    text: figure7,
    claims: [
      'no-vote-for-outdated-log',
      'follower-can-have-extra-entries',
      'conflict-deletes-later-entries',
      'latest-leader-has-committed-entries',
    ],
  },
  { name: 'figure-7-skipping', number: 7, group: 'logs', text: figure7FastBacktracking },
  {
    name: 'leader-isolated',
    number: 30,
    group: 'logs',
    text: leaderIsolated,
    claims: ['leaders-only-append', 'commits-with-a-majority', 'conflict-deletes-later-entries'],
  },
  {
    name: 'figure-8',
    number: 8,
    group: 'commit',
    text: figure8,
    claims: ['entry-on-four-of-five-can-be-lost', 'current-term-entry-protects-earlier-ones'],
  },
  {
    name: 'figure-8-with-rule',
    number: 9,
    group: 'commit',
    text: figure8WithRule,
    claims: [
      'entry-on-four-of-five-can-be-lost',
      'current-term-entry-protects-earlier-ones',
      'commits-need-current-term-entry',
    ],
  },
  {
    name: 'figure-8-own-term',
    number: 9,
    group: 'commit',
    text: figure8OwnTerm,
    claims: [
      'current-term-entry-protects-earlier-ones',
      'commits-need-current-term-entry',
      'earlier-entries-commit-indirectly',
      'same-entry-same-log',
    ],
  },
  {
    name: 'figure-8-three-servers',
    number: 9,
    group: 'commit',
    text: figure8ThreeServers,
    claims: ['counting-fails-after-four-elections'],
  },
  {
    name: 'deposed-leader-commits',
    number: 11,
    group: 'commit',
    text: deposedLeaderCommits,
    claims: [
      'a-deposed-leader-can-commit',
      'stale-leader-cannot-commit-new-entries',
      'later-leader-can-commit-stale-entry',
      'latest-leader-has-committed-entries',
      'leaders-only-append',
    ],
  },
  {
    name: 'commit-index-never-decreases',
    number: 28,
    group: 'commit',
    text: commitIndexNeverDecreases,
    claims: ['commit-index-grows', 'committed-entries-never-conflict'],
  },
  {
    name: 'commit-index-falls',
    number: 28,
    group: 'commit',
    text: commitIndexDecreases,
    claims: ['applies-only-committed-entries'],
  },
  {
    name: 'whole-cluster-restart',
    number: 28,
    group: 'commit',
    text: wholeClusterRestart,
    claims: [
      'restarted-servers-wait-for-a-new-entry',
      'latest-leader-has-committed-entries',
      'followers-learn-of-commits',
    ],
  },
  {
    name: 'minority-partition',
    number: 10,
    group: 'faults',
    text: minorityPartition,
    claims: [
      'two-leaders-in-different-terms',
      'one-leader-per-term',
      'stale-leader-cannot-commit-new-entries',
      'committed-entries-never-conflict',
    ],
  },
  { name: 'forgotten-vote', number: 27, group: 'faults', text: forgottenVote, claims: [] },
  {
    name: 'forgotten-entry',
    number: 27,
    group: 'faults',
    text: forgottenEntry,
    claims: ['latest-leader-has-committed-entries'],
  },
  {
    name: 'back-with-term-17',
    number: 15,
    group: 'availability',
    text: rejoinAfterPartition,
    claims: ['no-vote-for-outdated-log', 'terms-only-grow'],
  },
  { name: 'back-with-prevote', number: 15, group: 'availability', text: rejoinWithPrevote },
  { name: 'isolated-leader-steps-down', number: 30, group: 'availability', text: isolatedLeaderStepsDown },
  {
    name: 'deaf-leader',
    number: 17,
    group: 'availability',
    text: oneWayPartition,
    claims: ['leader-stays-until-higher-term'],
  },
  { name: 'deaf-leader-check-quorum', number: 17, group: 'availability', text: oneWayPartitionCheckQuorum },
  { name: 'deaf-leader-loyal-voters', number: 17, group: 'availability', text: oneWayPartitionStickiness },
  { name: 'deaf-leader-prevote', number: 17, group: 'availability', text: oneWayPartitionPrevote },
  { name: 'few-links', number: 18, group: 'availability', text: partialConnectivity, claims: [] },
  { name: 'few-links-prevote', number: 18, group: 'availability', text: partialConnectivityPrevote, claims: [] },
  { name: 'prevote-alone', number: 18, group: 'availability', text: prevoteWithoutCheckQuorum, claims: [] },
  { name: 'prevote-check-quorum', number: 18, group: 'availability', text: prevoteCheckQuorum, claims: [] },
  { name: 'leadership-transfer', number: 19, group: 'availability', text: leadershipTransfer },
  { name: 'transfer-target-crashes', number: 19, group: 'availability', text: transferTargetCrashes },
  { name: 'transfer-ignored', number: 19, group: 'availability', text: transferWithStickiness },
  { name: 'own-snapshots', number: 25, group: 'snapshots', text: takingASnapshot },
  { name: 'install-snapshot', number: 25, group: 'snapshots', text: installSnapshot },
  { name: 'snapshot-replaces-log', number: 25, group: 'snapshots', text: snapshotReplacesLog },
  { name: 'snapshot-keeps-suffix', number: 25, group: 'snapshots', text: snapshotKeepsSuffix },
  { name: 'late-snapshot', number: 25, group: 'snapshots', text: lateSnapshot },
  { name: 'one-by-one', number: 24, group: 'membership', text: singleServerChanges },
  { name: 'catch-up-first', number: 24, group: 'membership', text: catchUpFirst },
  { name: 'added-behind', number: 24, group: 'membership', text: addWithoutCatchUp },
  { name: 'three-in-a-row', number: 24, group: 'membership', text: addThreeUnresponsiveServers, claims: [] },
  { name: 'catch-up-rounds', number: 24, group: 'membership', text: catchUpRounds },
  { name: 'dead-address', number: 24, group: 'membership', text: unresponsiveNewServer },
  { name: 'learner', number: 24, group: 'membership', text: learner, claims: [] },
  { name: 'learner-votes', number: 24, group: 'membership', text: learnerVotes },
  { name: 'figure-10', number: 22, group: 'membership', text: figure10 },
  { name: 'second-change-too-early', number: 22, group: 'membership', text: secondChangeTooEarly, claims: [] },
  { name: 'figure-11', number: 23, group: 'membership', text: figure11, claims: [] },
  { name: 'figure-11-crash-before', number: 23, group: 'membership', text: figure11CrashBefore },
  { name: 'figure-11-crash-after', number: 23, group: 'membership', text: figure11CrashAfter, claims: [] },
  { name: 'figure-11-crash-late', number: 23, group: 'membership', text: figure11CrashLate },
  { name: 'other-members', number: 23, group: 'membership', text: replaceTwoServers, claims: [] },
  { name: 'bug-of-2015', number: 20, group: 'membership', text: bugOf2015 },
  { name: 'bug-of-2015-five-servers', number: 20, group: 'membership', text: bugOf2015FiveServers, claims: [] },
  { name: 'bug-of-2015-cured', number: 21, group: 'membership', text: bugOf2015Fixed, claims: [] },
  { name: 'replace-server', number: 24, group: 'membership', text: replaceServer, claims: [] },
  { name: 'remove-before-add', number: 24, group: 'membership', text: removeBeforeAdd, claims: [] },
  { name: 'add-before-remove', number: 24, group: 'membership', text: addBeforeRemove },
  { name: 'old-name-empty-disk', number: 27, group: 'membership', text: reusedIdAfterDiskLoss },
  { name: 'remove-leader', number: 31, group: 'membership', text: removeLeader, claims: [] },
  { name: 'remove-leader-too-early', number: 31, group: 'membership', text: removeLeaderTooEarly, claims: [] },
  { name: 'remove-leader-of-two', number: 31, group: 'membership', text: removeLeaderOfTwo },
  { name: 'removed-leader-counts', number: 31, group: 'membership', text: removedLeaderCounts, claims: [] },
  { name: 'removed-server', number: 16, group: 'membership', text: removedServer },
  { name: 'removed-server-ignored', number: 16, group: 'membership', text: removedServerStickiness },
  { name: 'removed-server-prevote', number: 16, group: 'membership', text: removedServerPrevote },
  { name: 'stale-read', number: 12, group: 'reads', text: staleRead, claims: ['two-leaders-in-different-terms'] },
  { name: 'read-through-log', number: 13, group: 'reads', text: readThroughLog },
  { name: 'read-index', number: 13, group: 'reads', text: readIndex },
  { name: 'read-unconfirmed', number: 13, group: 'reads', text: readIndexWithoutHeartbeats },
  { name: 'follower-read', number: 13, group: 'reads', text: followerRead },
  {
    name: 'new-leader-waits',
    number: 13,
    group: 'reads',
    text: newLeaderWaits,
    claims: ['latest-leader-has-committed-entries'],
  },
  { name: 'new-leader-reads-early', number: 13, group: 'reads', text: newLeaderReadsEarly },
  { name: 'reads-go-back', number: 12, group: 'reads', text: readOnLaggingFollower },
  { name: 'monotonic-reads', number: 12, group: 'reads', text: monotonicReads },
  { name: 'retry-twice', number: 26, group: 'retries', text: retryWithoutSession },
  { name: 'retry-with-session', number: 26, group: 'retries', text: retryWithSession },
  { name: 'sessions-ignored', number: 26, group: 'retries', text: sessionsIgnored },
  { name: 'two-copies', number: 26, group: 'retries', text: duplicateCommands, claims: ['leaders-only-append'] },
  { name: 'retry-after-snapshot', number: 26, group: 'retries', text: retryAfterSnapshot },
  { name: 'session-expired', number: 26, group: 'retries', text: sessionExpired },
  { name: 'lease-read', number: 14, group: 'leases', text: leaseRead },
  { name: 'lease-slow-clock', number: 14, group: 'leases', text: leaseSlowClock },
  { name: 'lease-fast-voters', number: 14, group: 'leases', text: leaseFastVoters },
  { name: 'lease-paused', number: 14, group: 'leases', text: leasePaused },
  { name: 'lease-stalled', number: 14, group: 'leases', text: leaseOfStalledProcess },
  { name: 'lease-without-loyalty', number: 14, group: 'leases', text: leaseWithoutStickiness },
  { name: 'lease-restarted-voter', number: 14, group: 'leases', text: leaseRestartedVoter },
];

export function findLibraryScenario(name: string): LibraryScenario | undefined {
  return SCENARIO_LIBRARY.find((entry) => entry.name === name);
}
