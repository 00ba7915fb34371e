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
    short: 'requirement to persist the vote',
    change: { recovered: ({ currentTerm, log }) => persistentOf(currentTerm, NOBODY, log) },
  },
  forgetsTerm: {
    rule: 'PS-1',
    number: 'M08',
    short: 'requirement to persist the term',
    change: { recovered: ({ votedFor, log }) => persistentOf(0, votedFor, log) },
  },
  losesTail: {
    rule: 'PS-3',
    number: 'M09',
    short: 'requirement to persist the log',
    change: {
      recovered: ({ currentTerm, votedFor, log }) =>
        persistentOf(currentTerm, votedFor, log.length === 0 ? log : { ...log, length: log.length - 1 }),
    },
  },
  countsUnwrittenCopy: {
    rule: 'PS-3',
    number: 'M18',
    short: 'requirement to wait for the leader’s disk write',
    change: { ownCopy: (_durableIndex, lastLogIndex) => lastLogIndex },
  },
  ignoresTermOfReplies: {
    rule: 'TM-1',
    number: 'M33',
    short: 'check for a higher term in RPC replies',
    change: {
      adoptsTerm: (message, currentTerm, role) =>
        message.term > currentTerm && !(role === 'leader' && message.type.endsWith('Response')),
    },
  },
  countsLateVotes: {
    rule: 'TM-3',
    number: 'M17',
    short: 'stale vote check',
    change: { staleVote: () => false },
  },
  countsLateReplies: {
    rule: 'TM-3',
    number: 'M16',
    short: 'stale acknowledgment check',
    change: { staleReply: () => false },
  },
  votesTwice: {
    rule: 'RV-2',
    number: 'M02',
    short: 'one-vote-per-term rule',
    change: { mayVote: () => true },
  },
  votesForAnyLog: {
    rule: 'RV-3',
    number: 'M04',
    short: 'election restriction',
    change: { upToDate: () => true },
  },
  comparesLength: {
    rule: 'RV-3',
    number: 'M05',
    short: 'comparison of last log terms',
    change: { upToDate: (_term, lastLogIndex, _ownTerm, ownLastIndex) => lastLogIndex >= ownLastIndex },
  },
  comparesTerm: {
    rule: 'RV-3',
    number: 'M06',
    short: 'comparison of log lengths',
    change: { upToDate: (lastLogTerm, _index, ownLastTerm) => lastLogTerm >= ownLastTerm },
  },
  wantsLongerLog: {
    rule: 'RV-3',
    number: 'M07',
    short: 'acceptance of equally up-to-date logs',
    change: {
      upToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
        lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex > ownLastIndex),
    },
  },
  timerHearsRefusals: {
    rule: 'RV-5',
    number: 'M31',
    short: 'limit on when election timers reset',
    change: { restartsTimerOnVote: () => true },
  },
  fixedTimeouts: {
    rule: 'EL-2',
    number: 'M30',
    short: 'randomization of election timeouts',
    change: { electionTimeout: (_randomTimeout, min) => min },
  },
  halfIsEnough: {
    rule: 'EL-3',
    number: 'M03',
    short: 'strict majority requirement',
    change: { quorum: (voters) => Math.max(1, voters.length >>> 1) },
  },
  acceptsOldLeader: {
    rule: 'AE-1',
    number: 'M14',
    short: 'rejection of stale AppendEntries',
    change: { refusesOldLeader: () => false },
  },
  skipsCheckOnHeartbeat: {
    rule: 'AE-2',
    number: 'M11',
    short: 'consistency check for heartbeats',
    change: { consistent: (log, request) => request.entries.length === 0 || rules.consistent(log, request) },
  },
  appendsUnchecked: {
    rule: 'AE-2',
    number: 'M11b',
    short: 'consistency check',
    change: { consistent: () => true },
  },
  keepsConflicts: {
    rule: 'AE-3',
    number: 'M13',
    short: 'requirement to delete conflicting entries',
    change: { conflict: () => 0 },
  },
  truncatesAlways: {
    rule: 'AE-4',
    number: 'M15',
    short: 'check for conflicts before truncation',
    change: { conflict: (log, { prevLogIndex }) => (prevLogIndex < lastIndex(log) ? prevLogIndex + 1 : 0) },
  },
  commitsOwnEnd: {
    rule: 'AE-5',
    number: 'M12',
    short: 'limit on a follower’s commitIndex',
    change: {
      followerCommitIndex: (commitIndex, leaderCommit, _verified, lastLogIndex) =>
        Math.max(commitIndex, Math.min(leaderCommit, lastLogIndex)),
    },
  },
  commitsByCount: {
    rule: 'CM-1',
    number: 'M10',
    short: 'current-term commit rule',
    change: { mayCommit: () => true },
  },
  lowersCommitIndex: {
    rule: 'CM-3',
    number: 'M34',
    short: 'ban on decreasing commitIndex',
    change: { followerCommitIndex: (_commitIndex, leaderCommit, verified) => Math.min(leaderCommit, verified) },
  },
} as const satisfies Record<string, Mutant>;
