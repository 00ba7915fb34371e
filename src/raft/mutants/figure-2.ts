/**
 * The rules of Figure 2 that can be disabled, in the order of its boxes.
 *
 * Each key names a deliberate bug, and `ruleOverride` replaces the function of the same name in `core/rules.ts` with a
 * faulty one. `referenceNumber` is only a unique, stable label.
 */
import { lastIndex } from '../core/log.ts';
import { rules } from '../core/rules.ts';
import { createPersistentState } from '../core/state.ts';
import { NOBODY } from '../core/types.ts';
import type { Mutant } from './define.ts';

export const FIGURE_2_MUTANTS = {
  forgetsVote: {
    rule: 'PS-2',
    referenceNumber: 'M01',
    requirementName: 'requirement to persist the vote',
    ruleOverride: { recovered: ({ currentTerm, log }) => createPersistentState(currentTerm, NOBODY, log) },
  },
  forgetsTerm: {
    rule: 'PS-1',
    referenceNumber: 'M08',
    requirementName: 'requirement to persist the term',
    ruleOverride: { recovered: ({ votedFor, log }) => createPersistentState(0, votedFor, log) },
  },
  // A restarted server loses the last entry of its log.
  losesTail: {
    rule: 'PS-3',
    referenceNumber: 'M09',
    requirementName: 'requirement to persist the log',
    ruleOverride: {
      recovered: ({ currentTerm, votedFor, log }) =>
        createPersistentState(currentTerm, votedFor, log.length === 0 ? log : { ...log, length: log.length - 1 }),
    },
  },
  countsUnwrittenCopy: {
    rule: 'PS-3',
    referenceNumber: 'M18',
    requirementName: 'requirement to wait for the leader’s disk write',
    ruleOverride: { ownCopy: (_durableIndex, lastLogIndex) => lastLogIndex },
  },
  ignoresTermOfReplies: {
    rule: 'TM-1',
    referenceNumber: 'M33',
    requirementName: 'check for a higher term in RPC replies',
    ruleOverride: {
      adoptsTerm: (message, currentTerm, role) =>
        message.term > currentTerm && !(role === 'leader' && message.type.endsWith('Response')),
    },
  },
  countsLateVotes: {
    rule: 'TM-3',
    referenceNumber: 'M17',
    requirementName: 'stale vote check',
    ruleOverride: { staleVote: () => false },
  },
  countsLateReplies: {
    rule: 'TM-3',
    referenceNumber: 'M16',
    requirementName: 'stale acknowledgment check',
    ruleOverride: { staleReply: () => false },
  },
  votesTwice: {
    rule: 'RV-2',
    referenceNumber: 'M02',
    requirementName: 'one-vote-per-term rule',
    ruleOverride: { mayVote: () => true },
  },
  votesForAnyLog: {
    rule: 'RV-3',
    referenceNumber: 'M04',
    requirementName: 'election restriction',
    ruleOverride: { upToDate: () => true },
  },
  comparesLength: {
    rule: 'RV-3',
    referenceNumber: 'M05',
    requirementName: 'comparison of last log terms',
    ruleOverride: { upToDate: (_term, lastLogIndex, _ownTerm, ownLastIndex) => lastLogIndex >= ownLastIndex },
  },
  comparesTerm: {
    rule: 'RV-3',
    referenceNumber: 'M06',
    requirementName: 'comparison of log lengths',
    ruleOverride: { upToDate: (lastLogTerm, _index, ownLastTerm) => lastLogTerm >= ownLastTerm },
  },
  wantsLongerLog: {
    rule: 'RV-3',
    referenceNumber: 'M07',
    requirementName: 'acceptance of equally up-to-date logs',
    ruleOverride: {
      upToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
        lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex > ownLastIndex),
    },
  },
  // A server resets its election timer even when it denies a vote.
  timerHearsRefusals: {
    rule: 'RV-5',
    referenceNumber: 'M31',
    requirementName: 'limit on when election timers reset',
    ruleOverride: { restartsTimerOnVote: () => true },
  },
  fixedTimeouts: {
    rule: 'EL-2',
    referenceNumber: 'M30',
    requirementName: 'randomization of election timeouts',
    ruleOverride: { electionTimeout: (_randomTimeout, min) => min },
  },
  halfIsEnough: {
    rule: 'EL-3',
    referenceNumber: 'M03',
    requirementName: 'strict majority requirement',
    ruleOverride: { quorum: (voters) => Math.max(1, voters.length >>> 1) },
  },
  acceptsOldLeader: {
    rule: 'AE-1',
    referenceNumber: 'M14',
    requirementName: 'rejection of stale AppendEntries',
    ruleOverride: { refusesOldLeader: () => false },
  },
  skipsCheckOnHeartbeat: {
    rule: 'AE-2',
    referenceNumber: 'M11',
    requirementName: 'consistency check for heartbeats',
    ruleOverride: { consistent: (log, request) => request.entries.length === 0 || rules.consistent(log, request) },
  },
  appendsUnchecked: {
    rule: 'AE-2',
    referenceNumber: 'M11b',
    requirementName: 'consistency check',
    ruleOverride: { consistent: () => true },
  },
  keepsConflicts: {
    rule: 'AE-3',
    referenceNumber: 'M13',
    requirementName: 'requirement to delete conflicting entries',
    ruleOverride: { conflict: () => 0 },
  },
  truncatesAlways: {
    rule: 'AE-4',
    referenceNumber: 'M15',
    requirementName: 'check for conflicts before truncation',
    ruleOverride: { conflict: (log, { prevLogIndex }) => (prevLogIndex < lastIndex(log) ? prevLogIndex + 1 : 0) },
  },
  // A follower limits commitIndex by the end of its own log, instead of by the last entry that the request confirmed.
  commitsOwnEnd: {
    rule: 'AE-5',
    referenceNumber: 'M12',
    requirementName: 'limit on a follower’s commitIndex',
    ruleOverride: {
      followerCommitIndex: (commitIndex, leaderCommit, _verified, lastLogIndex) =>
        Math.max(commitIndex, Math.min(leaderCommit, lastLogIndex)),
    },
  },
  commitsByCount: {
    rule: 'CM-1',
    referenceNumber: 'M10',
    requirementName: 'current-term commit rule',
    ruleOverride: { mayCommit: () => true },
  },
  lowersCommitIndex: {
    rule: 'CM-3',
    referenceNumber: 'M34',
    requirementName: 'ban on decreasing commitIndex',
    ruleOverride: { followerCommitIndex: (_commitIndex, leaderCommit, verified) => Math.min(leaderCommit, verified) },
  },
} as const satisfies Record<string, Mutant>;
