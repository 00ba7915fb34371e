/** The scenarios that `families.ts` lists under this topic. */
import type { LibraryScenario } from '../types.ts';
import leaseFastVoters from '../leases/lease-fast-voters.json?raw';
import leasePaused from '../leases/lease-paused.json?raw';
import leaseRead from '../leases/lease-read.json?raw';
import leaseRestartedVoter from '../leases/lease-restarted-voter.json?raw';
import leaseSlowClock from '../leases/lease-slow-clock.json?raw';
import leaseOfStalledProcess from '../leases/lease-stalled.json?raw';
import leaseWithoutStickiness from '../leases/lease-without-stickiness.json?raw';
import followerRead from '../reads/follower-read.json?raw';
import monotonicReads from '../reads/monotonic-reads.json?raw';
import newLeaderReadsEarly from '../reads/new-leader-reads-early.json?raw';
import newLeaderWaits from '../reads/new-leader-waits.json?raw';
import readIndexWithoutHeartbeats from '../reads/read-index-without-heartbeats.json?raw';
import readIndex from '../reads/read-index.json?raw';
import readOnLaggingFollower from '../reads/read-on-lagging-follower.json?raw';
import readThroughLog from '../reads/read-through-log.json?raw';
import staleRead from '../reads/stale-read.json?raw';
import duplicateCommands from '../retries/duplicate-commands.json?raw';
import retryAfterSnapshot from '../retries/retry-after-snapshot.json?raw';
import retryWithSession from '../retries/retry-with-session.json?raw';
import retryWithoutSession from '../retries/retry-without-session.json?raw';
import sessionExpired from '../retries/session-expired.json?raw';
import sessionsIgnored from '../retries/sessions-ignored.json?raw';

export const clients: readonly LibraryScenario[] = [
  { name: 'stale-read', number: 12, group: 'reads', text: staleRead, claims: ['two-leaders-in-different-terms'] },
  { name: 'read-through-log', number: 13, group: 'reads', text: readThroughLog },
  { name: 'read-index', number: 13, group: 'reads', text: readIndex },
  { name: 'read-unconfirmed', number: 13, group: 'reads', text: readIndexWithoutHeartbeats },
  {
    name: 'new-leader-waits',
    number: 13,
    group: 'reads',
    text: newLeaderWaits,
    claims: ['latest-leader-has-committed-entries'],
  },
  { name: 'new-leader-reads-early', number: 13, group: 'reads', text: newLeaderReadsEarly },
  { name: 'follower-read', number: 13, group: 'reads', text: followerRead },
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
