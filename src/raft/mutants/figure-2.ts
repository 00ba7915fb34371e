/**
 * Deliberately broken rules of Figure 2, in the order of its boxes.
 *
 * `number` is a stable reference number, `short` names the broken rule, and `change` replaces one function of `Rules`.
 */
import { lastIndex } from '../core/log.ts';
import { rules } from '../core/rules.ts';
import { persistentOf } from '../core/state.ts';
import { NOBODY } from '../core/types.ts';
import type { Mutant } from './define.ts';

export const FIGURE_2_MUTANTS = {
  forgetsVote: {
    rule: 'PS-2',
    number: 'M01',
    short: 'vote persistence rule',
    label: 'A restarted server forgets its vote',
    help: 'A server must keep votedFor on stable storage. If it forgets its vote, it can vote twice in one term, and two leaders can be elected.',
    change: { recovered: ({ currentTerm, log }) => persistentOf(currentTerm, NOBODY, log) },
  },
  forgetsTerm: {
    rule: 'PS-1',
    number: 'M08',
    short: 'term persistence rule',
    label: 'A restarted server forgets its term',
    help: 'A server must keep currentTerm on stable storage. If it forgets its term, it can vote again in an earlier term.',
    change: { recovered: ({ votedFor, log }) => persistentOf(0, votedFor, log) },
  },
  losesTail: {
    rule: 'PS-3',
    number: 'M09',
    short: 'log persistence rule',
    label: 'A restarted server loses its last log entry',
    help: 'A server must keep the entries that it has acknowledged on stable storage, because the leader counts those replicas toward a majority.',
    change: {
      recovered: ({ currentTerm, votedFor, log }) =>
        persistentOf(currentTerm, votedFor, log.length === 0 ? log : { ...log, length: log.length - 1 }),
    },
  },
  countsUnwrittenCopy: {
    rule: 'PS-3',
    number: 'M18',
    short: 'durability check for the leader’s replica',
    label: 'A leader counts its own replica before writing it to disk',
    help: 'A leader counts its own replica only after the entry is on its disk. Otherwise, a crash can destroy a replica that was already counted.',
    change: { ownCopy: (_durableIndex, lastLogIndex) => lastLogIndex },
  },
  ignoresTermOfReplies: {
    rule: 'TM-1',
    number: 'M33',
    short: 'check for a higher term in replies',
    label: 'A leader ignores higher terms in replies',
    help: 'A leader must step down when it sees a higher term, even in a reply. Otherwise, a stale leader keeps acting as the leader.',
    change: {
      adoptsTerm: (message, currentTerm, role) =>
        message.term > currentTerm && !(role === 'leader' && message.type.endsWith('Response')),
    },
  },
  countsLateVotes: {
    rule: 'TM-3',
    number: 'M17',
    short: 'stale vote check',
    label: 'A candidate counts votes from earlier terms',
    help: 'A vote is valid only for the term in which it was granted. Counting it in a later term can give that term two leaders.',
    change: { staleVote: () => false },
  },
  countsLateReplies: {
    rule: 'TM-3',
    number: 'M16',
    short: 'stale acknowledgment check',
    label: 'A leader counts acknowledgments from earlier terms',
    help: 'An acknowledgment is valid only in its own term, because the acknowledged entries may have been overwritten since then.',
    change: { staleReply: () => false },
  },
  votesTwice: {
    rule: 'RV-2',
    number: 'M02',
    short: 'one-vote-per-term rule',
    label: 'A server can vote for several candidates in one term',
    help: 'A server votes for at most one candidate per term. Otherwise, two candidates can each win a majority in the same term.',
    change: { mayVote: () => true },
  },
  votesForAnyLog: {
    rule: 'RV-3',
    number: 'M04',
    short: 'election restriction',
    label: 'A voter does not check the candidate’s log',
    help: 'A server votes only for a candidate whose log is at least as up-to-date as its own, so that every new leader has all committed entries.',
    change: { upToDate: () => true },
  },
  comparesLength: {
    rule: 'RV-3',
    number: 'M05',
    short: 'comparison of last log terms',
    label: 'A voter compares logs only by length',
    help: 'The log whose last entry has the later term is more up-to-date. Length matters only when the last terms are equal.',
    change: { upToDate: (_term, lastLogIndex, _ownTerm, ownLastIndex) => lastLogIndex >= ownLastIndex },
  },
  comparesTerm: {
    rule: 'RV-3',
    number: 'M06',
    short: 'comparison of log lengths',
    label: 'A voter compares logs only by their last term',
    help: 'If two logs end in the same term, the longer log is more up-to-date. The shorter log may be missing committed entries.',
    change: { upToDate: (lastLogTerm, _index, ownLastTerm) => lastLogTerm >= ownLastTerm },
  },
  wantsLongerLog: {
    rule: 'RV-3',
    number: 'M07',
    short: 'acceptance of equally up-to-date logs',
    label: 'A voter requires a log that is more up-to-date than its own',
    help: 'A candidate’s log does not have to be more up-to-date than the voter’s: an equally up-to-date log is enough. Otherwise, no candidate can win when all logs are identical.',
    change: {
      upToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
        lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex > ownLastIndex),
    },
  },
  timerHearsRefusals: {
    rule: 'RV-5',
    number: 'M31',
    short: 'restriction on election timer resets',
    label: 'Denying a vote resets the election timer',
    help: 'A server does not reset its election timer when it denies a vote. Otherwise, a candidate that cannot win can keep the other servers from timing out.',
    change: { restartsTimerOnVote: () => true },
  },
  fixedTimeouts: {
    rule: 'EL-2',
    number: 'M30',
    short: 'randomization of election timeouts',
    label: 'All election timeouts have the same length',
    help: 'Each election timeout is chosen at random from a range. Without randomization, split votes can repeat indefinitely.',
    change: { electionTimeout: (_randomTimeout, min) => min },
  },
  halfIsEnough: {
    rule: 'EL-3',
    number: 'M03',
    short: 'strict majority requirement',
    label: 'Half of the servers count as a majority',
    help: 'A decision needs more than half of the servers. If exactly half were enough, two groups with no server in common could make conflicting decisions.',
    change: { quorum: (voters) => Math.max(1, voters.length >>> 1) },
  },
  acceptsOldLeader: {
    rule: 'AE-1',
    number: 'M14',
    short: 'rejection of stale AppendEntries',
    label: 'A follower accepts entries from the leader of an earlier term',
    help: 'A follower rejects AppendEntries from an earlier term. Otherwise, a stale leader can overwrite a newer leader’s entries.',
    change: { refusesOldLeader: () => false },
  },
  skipsCheckOnHeartbeat: {
    rule: 'AE-2',
    number: 'M11',
    short: 'consistency check for heartbeats',
    label: 'Heartbeats skip the consistency check',
    help: 'The consistency check applies to heartbeats too. Otherwise, a follower can treat entries as committed even though they do not match the leader’s log.',
    change: { consistent: (log, request) => request.entries.length === 0 || rules.consistent(log, request) },
  },
  appendsUnchecked: {
    rule: 'AE-2',
    number: 'M11b',
    short: 'consistency check',
    label: 'A follower appends entries without the consistency check',
    help: 'A follower accepts entries only if its log matches at prevLogIndex. Otherwise, two logs can share an entry but differ in earlier entries.',
    change: { consistent: () => true },
  },
  keepsConflicts: {
    rule: 'AE-3',
    number: 'M13',
    short: 'deletion of conflicting entries',
    label: 'A follower keeps entries that conflict with the leader’s',
    help: 'A follower deletes a conflicting entry and all entries after it. Otherwise, its log never converges with the leader’s.',
    change: { conflict: () => 0 },
  },
  truncatesAlways: {
    rule: 'AE-4',
    number: 'M15',
    short: 'conflict check before log truncation',
    label: 'A follower truncates its log even when there is no conflict',
    help: 'A follower truncates its log only at a conflict. Otherwise, a delayed AppendEntries can delete entries that the follower has already acknowledged.',
    change: { conflict: (log, { prevLogIndex }) => (prevLogIndex < lastIndex(log) ? prevLogIndex + 1 : 0) },
  },
  commitsOwnEnd: {
    rule: 'AE-5',
    number: 'M12',
    short: 'limit on a follower’s commitIndex',
    label: 'A follower advances commitIndex over unchecked entries',
    help: 'A follower advances commitIndex only over entries that match the leader’s log, as confirmed by the current AppendEntries.',
    change: {
      followerCommitIndex: (commitIndex, leaderCommit, _verified, lastLogIndex) =>
        Math.max(commitIndex, Math.min(leaderCommit, lastLogIndex)),
    },
  },
  commitsByCount: {
    rule: 'CM-1',
    number: 'M10',
    short: 'current-term commit rule',
    label: 'A leader commits entries from earlier terms by counting replicas',
    help: 'A leader counts replicas only for entries from its current term. An entry from an earlier term can still be overwritten, even if a majority stores it.',
    change: { mayCommit: () => true },
  },
  lowersCommitIndex: {
    rule: 'CM-3',
    number: 'M34',
    short: 'monotonic commitIndex rule',
    label: 'A lower leaderCommit decreases a follower’s commitIndex',
    help: 'A committed entry stays committed, so a running server never decreases its commitIndex, even if it receives a lower leaderCommit.',
    change: { followerCommitIndex: (_commitIndex, leaderCommit, verified) => Math.min(leaderCommit, verified) },
  },
} as const satisfies Record<string, Mutant>;
