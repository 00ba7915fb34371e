/** The scenario library, ordered by group and then in teaching order. */
import type { LibraryScenario } from './types.ts';
import backWithPrevote from './availability/back-with-prevote.json?raw';
import backWithTerm17 from './availability/back-with-term-17.json?raw';
import deafLeaderCheckQuorum from './availability/deaf-leader-check-quorum.json?raw';
import deafLeaderLoyalVoters from './availability/deaf-leader-loyal-voters.json?raw';
import deafLeaderPrevote from './availability/deaf-leader-prevote.json?raw';
import deafLeader from './availability/deaf-leader.json?raw';
import fewLinksPrevote from './availability/few-links-prevote.json?raw';
import fewLinks from './availability/few-links.json?raw';
import isolatedLeaderStepsDown from './availability/isolated-leader-steps-down.json?raw';
import leadershipTransfer from './availability/leadership-transfer.json?raw';
import prevoteAlone from './availability/prevote-alone.json?raw';
import prevoteCheckQuorum from './availability/prevote-check-quorum.json?raw';
import transferIgnored from './availability/transfer-ignored.json?raw';
import transferTargetCrashes from './availability/transfer-target-crashes.json?raw';
import logReplication from './basics/log-replication.json?raw';
import normalElection from './basics/normal-election.json?raw';
import slowFollower from './basics/slow-follower.json?raw';
import commitIndexFalls from './commit/commit-index-falls.json?raw';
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
import leaseStalled from './leases/lease-stalled.json?raw';
import leaseWithoutLoyalty from './leases/lease-without-loyalty.json?raw';
import figure7Skipping from './logs/figure-7-skipping.json?raw';
import figure7 from './logs/figure-7.json?raw';
import leaderCrashBeforeAppend from './logs/leader-crash-before-append.json?raw';
import leaderCrashEntryLost from './logs/leader-crash-entry-lost.json?raw';
import leaderCrashEntrySurvives from './logs/leader-crash-entry-survives.json?raw';
import leaderIsolated from './logs/leader-isolated.json?raw';
import addBeforeRemove from './membership/add-before-remove.json?raw';
import addedBehind from './membership/added-behind.json?raw';
import bugOf2015Cured from './membership/bug-of-2015-cured.json?raw';
import bugOf2015FiveServers from './membership/bug-of-2015-five-servers.json?raw';
import bugOf2015 from './membership/bug-of-2015.json?raw';
import catchUpFirst from './membership/catch-up-first.json?raw';
import catchUpRounds from './membership/catch-up-rounds.json?raw';
import deadAddress from './membership/dead-address.json?raw';
import figure10 from './membership/figure-10.json?raw';
import figure11CrashAfter from './membership/figure-11-crash-after.json?raw';
import figure11CrashBefore from './membership/figure-11-crash-before.json?raw';
import figure11CrashLate from './membership/figure-11-crash-late.json?raw';
import figure11 from './membership/figure-11.json?raw';
import learnerVotes from './membership/learner-votes.json?raw';
import learner from './membership/learner.json?raw';
import oldNameEmptyDisk from './membership/old-name-empty-disk.json?raw';
import oneByOne from './membership/one-by-one.json?raw';
import otherMembers from './membership/other-members.json?raw';
import removeBeforeAdd from './membership/remove-before-add.json?raw';
import removeLeaderOfTwo from './membership/remove-leader-of-two.json?raw';
import removeLeaderTooEarly from './membership/remove-leader-too-early.json?raw';
import removeLeader from './membership/remove-leader.json?raw';
import removedLeaderCounts from './membership/removed-leader-counts.json?raw';
import removedServerIgnored from './membership/removed-server-ignored.json?raw';
import removedServerPrevote from './membership/removed-server-prevote.json?raw';
import removedServer from './membership/removed-server.json?raw';
import replaceServer from './membership/replace-server.json?raw';
import secondChangeTooEarly from './membership/second-change-too-early.json?raw';
import threeInARow from './membership/three-in-a-row.json?raw';
import followerRead from './reads/follower-read.json?raw';
import monotonicReads from './reads/monotonic-reads.json?raw';
import newLeaderReadsEarly from './reads/new-leader-reads-early.json?raw';
import newLeaderWaits from './reads/new-leader-waits.json?raw';
import readIndex from './reads/read-index.json?raw';
import readThroughLog from './reads/read-through-log.json?raw';
import readUnconfirmed from './reads/read-unconfirmed.json?raw';
import readsGoBack from './reads/reads-go-back.json?raw';
import staleRead from './reads/stale-read.json?raw';
import retryAfterSnapshot from './retries/retry-after-snapshot.json?raw';
import retryTwice from './retries/retry-twice.json?raw';
import retryWithSession from './retries/retry-with-session.json?raw';
import sessionExpired from './retries/session-expired.json?raw';
import sessionsIgnored from './retries/sessions-ignored.json?raw';
import twoCopies from './retries/two-copies.json?raw';
import installSnapshot from './snapshots/install-snapshot.json?raw';
import lateSnapshot from './snapshots/late-snapshot.json?raw';
import ownSnapshots from './snapshots/own-snapshots.json?raw';
import snapshotKeepsSuffix from './snapshots/snapshot-keeps-suffix.json?raw';
import snapshotReplacesLog from './snapshots/snapshot-replaces-log.json?raw';

export { SCENARIO_FAMILIES } from './families.ts';
export type { LibraryScenario } from './types.ts';

/**
 * `claims` lists the model checker claims that back a scenario's general statements.
 *
 * The names are released ids: `deaf` means that a server can send but not receive,
 * `loyal` and `loyalty` mean leader stickiness, `few-links` is partial connectivity, `added-behind` adds a server
 * without catch-up, `dead-address` adds one that does not respond, and `other-members` replaces two servers.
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
  { name: 'figure-7-skipping', number: 7, group: 'logs', text: figure7Skipping },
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
    text: commitIndexFalls,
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
    text: backWithTerm17,
    claims: ['no-vote-for-outdated-log', 'terms-only-grow'],
  },
  { name: 'back-with-prevote', number: 15, group: 'availability', text: backWithPrevote },
  { name: 'isolated-leader-steps-down', number: 30, group: 'availability', text: isolatedLeaderStepsDown },
  {
    name: 'deaf-leader',
    number: 17,
    group: 'availability',
    text: deafLeader,
    claims: ['leader-stays-until-higher-term'],
  },
  { name: 'deaf-leader-check-quorum', number: 17, group: 'availability', text: deafLeaderCheckQuorum },
  { name: 'deaf-leader-loyal-voters', number: 17, group: 'availability', text: deafLeaderLoyalVoters },
  { name: 'deaf-leader-prevote', number: 17, group: 'availability', text: deafLeaderPrevote },
  { name: 'few-links', number: 18, group: 'availability', text: fewLinks, claims: [] },
  { name: 'few-links-prevote', number: 18, group: 'availability', text: fewLinksPrevote, claims: [] },
  { name: 'prevote-alone', number: 18, group: 'availability', text: prevoteAlone, claims: [] },
  { name: 'prevote-check-quorum', number: 18, group: 'availability', text: prevoteCheckQuorum, claims: [] },
  { name: 'leadership-transfer', number: 19, group: 'availability', text: leadershipTransfer },
  { name: 'transfer-target-crashes', number: 19, group: 'availability', text: transferTargetCrashes },
  { name: 'transfer-ignored', number: 19, group: 'availability', text: transferIgnored },
  { name: 'own-snapshots', number: 25, group: 'snapshots', text: ownSnapshots },
  { name: 'install-snapshot', number: 25, group: 'snapshots', text: installSnapshot },
  { name: 'snapshot-replaces-log', number: 25, group: 'snapshots', text: snapshotReplacesLog },
  { name: 'snapshot-keeps-suffix', number: 25, group: 'snapshots', text: snapshotKeepsSuffix },
  { name: 'late-snapshot', number: 25, group: 'snapshots', text: lateSnapshot },
  { name: 'one-by-one', number: 24, group: 'membership', text: oneByOne },
  { name: 'catch-up-first', number: 24, group: 'membership', text: catchUpFirst },
  { name: 'added-behind', number: 24, group: 'membership', text: addedBehind },
  { name: 'three-in-a-row', number: 24, group: 'membership', text: threeInARow, claims: [] },
  { name: 'catch-up-rounds', number: 24, group: 'membership', text: catchUpRounds },
  { name: 'dead-address', number: 24, group: 'membership', text: deadAddress },
  { name: 'learner', number: 24, group: 'membership', text: learner, claims: [] },
  { name: 'learner-votes', number: 24, group: 'membership', text: learnerVotes },
  { name: 'figure-10', number: 22, group: 'membership', text: figure10 },
  { name: 'second-change-too-early', number: 22, group: 'membership', text: secondChangeTooEarly, claims: [] },
  { name: 'figure-11', number: 23, group: 'membership', text: figure11, claims: [] },
  { name: 'figure-11-crash-before', number: 23, group: 'membership', text: figure11CrashBefore },
  { name: 'figure-11-crash-after', number: 23, group: 'membership', text: figure11CrashAfter, claims: [] },
  { name: 'figure-11-crash-late', number: 23, group: 'membership', text: figure11CrashLate },
  { name: 'other-members', number: 23, group: 'membership', text: otherMembers, claims: [] },
  { name: 'bug-of-2015', number: 20, group: 'membership', text: bugOf2015 },
  { name: 'bug-of-2015-five-servers', number: 20, group: 'membership', text: bugOf2015FiveServers, claims: [] },
  { name: 'bug-of-2015-cured', number: 21, group: 'membership', text: bugOf2015Cured, claims: [] },
  { name: 'replace-server', number: 24, group: 'membership', text: replaceServer, claims: [] },
  { name: 'remove-before-add', number: 24, group: 'membership', text: removeBeforeAdd, claims: [] },
  { name: 'add-before-remove', number: 24, group: 'membership', text: addBeforeRemove },
  { name: 'old-name-empty-disk', number: 27, group: 'membership', text: oldNameEmptyDisk },
  { name: 'remove-leader', number: 31, group: 'membership', text: removeLeader, claims: [] },
  { name: 'remove-leader-too-early', number: 31, group: 'membership', text: removeLeaderTooEarly, claims: [] },
  { name: 'remove-leader-of-two', number: 31, group: 'membership', text: removeLeaderOfTwo },
  { name: 'removed-leader-counts', number: 31, group: 'membership', text: removedLeaderCounts, claims: [] },
  { name: 'removed-server', number: 16, group: 'membership', text: removedServer },
  { name: 'removed-server-ignored', number: 16, group: 'membership', text: removedServerIgnored },
  { name: 'removed-server-prevote', number: 16, group: 'membership', text: removedServerPrevote },
  { name: 'stale-read', number: 12, group: 'reads', text: staleRead, claims: ['two-leaders-in-different-terms'] },
  { name: 'read-through-log', number: 13, group: 'reads', text: readThroughLog },
  { name: 'read-index', number: 13, group: 'reads', text: readIndex },
  { name: 'read-unconfirmed', number: 13, group: 'reads', text: readUnconfirmed },
  { name: 'follower-read', number: 13, group: 'reads', text: followerRead },
  {
    name: 'new-leader-waits',
    number: 13,
    group: 'reads',
    text: newLeaderWaits,
    claims: ['latest-leader-has-committed-entries'],
  },
  { name: 'new-leader-reads-early', number: 13, group: 'reads', text: newLeaderReadsEarly },
  { name: 'reads-go-back', number: 12, group: 'reads', text: readsGoBack },
  { name: 'monotonic-reads', number: 12, group: 'reads', text: monotonicReads },
  { name: 'retry-twice', number: 26, group: 'retries', text: retryTwice },
  { name: 'retry-with-session', number: 26, group: 'retries', text: retryWithSession },
  { name: 'sessions-ignored', number: 26, group: 'retries', text: sessionsIgnored },
  { name: 'two-copies', number: 26, group: 'retries', text: twoCopies, claims: ['leaders-only-append'] },
  { name: 'retry-after-snapshot', number: 26, group: 'retries', text: retryAfterSnapshot },
  { name: 'session-expired', number: 26, group: 'retries', text: sessionExpired },
  { name: 'lease-read', number: 14, group: 'leases', text: leaseRead },
  { name: 'lease-slow-clock', number: 14, group: 'leases', text: leaseSlowClock },
  { name: 'lease-fast-voters', number: 14, group: 'leases', text: leaseFastVoters },
  { name: 'lease-paused', number: 14, group: 'leases', text: leasePaused },
  { name: 'lease-stalled', number: 14, group: 'leases', text: leaseStalled },
  { name: 'lease-without-loyalty', number: 14, group: 'leases', text: leaseWithoutLoyalty },
  { name: 'lease-restarted-voter', number: 14, group: 'leases', text: leaseRestartedVoter },
];

export function findLibraryScenario(name: string): LibraryScenario | undefined {
  return SCENARIO_LIBRARY.find((entry) => entry.name === name);
}
