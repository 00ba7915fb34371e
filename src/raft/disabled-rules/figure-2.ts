/** The rules of Figure 2 that can be disabled, in the order of its boxes. Each key names the resulting bug. */
import { lastIndex } from '../core/log.ts';
import { QUORUM_RULES } from '../core/quorum.ts';
import { replacing } from '../core/rules.ts';
import { createPersistentState } from '../core/state.ts';
import { NO_INDEX, NOBODY } from '../core/types.ts';
import { CANDIDATE_RULES } from '../elections/candidate.ts';
import { REQUEST_VOTE_RULES } from '../elections/voter.ts';
import { RECOVERY_RULES } from '../persistence/recovery.ts';
import { COMMIT_RULES } from '../replication/commitment.ts';
import { APPEND_ENTRIES_RULES } from '../replication/follower.ts';
import { REPLICATION_RULES } from '../replication/leader.ts';
import { ELECTION_TIMER_RULES } from '../roles/election-timer.ts';
import { TERM_RULES } from '../roles/terms.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_FIGURE_2_RULES = {
  forgetsVote: {
    rule: 'PS-2',
    referenceNumber: 'M01',
    requirementName: 'requirement to persist the vote',
    replacement: replacing(RECOVERY_RULES, {
      recoveredState: ({ currentTerm, log }) => createPersistentState(currentTerm, NOBODY, log),
    }),
  },
  forgetsTerm: {
    rule: 'PS-1',
    referenceNumber: 'M08',
    requirementName: 'requirement to persist the term',
    replacement: replacing(RECOVERY_RULES, {
      recoveredState: ({ votedFor, log }) => createPersistentState(0, votedFor, log),
    }),
  },
  // A restarted server loses the last entry of its log.
  losesTail: {
    rule: 'PS-3',
    referenceNumber: 'M09',
    requirementName: 'requirement to persist the log',
    replacement: replacing(RECOVERY_RULES, {
      recoveredState: ({ currentTerm, votedFor, log }) =>
        createPersistentState(currentTerm, votedFor, log.length === 0 ? log : { ...log, length: log.length - 1 }),
    }),
  },
  countsUnwrittenCopy: {
    rule: 'PS-3',
    referenceNumber: 'M18',
    requirementName: 'requirement to wait for the leader’s disk write',
    replacement: replacing(COMMIT_RULES, { ownMatchIndex: (_durableIndex, lastLogIndex) => lastLogIndex }),
  },
  ignoresTermOfReplies: {
    rule: 'TM-1',
    referenceNumber: 'M33',
    requirementName: 'check for a higher term in RPC replies',
    replacement: replacing(TERM_RULES, {
      adoptsTerm: (message, currentTerm, role) =>
        message.term > currentTerm && !(role === 'leader' && message.type.endsWith('Response')),
    }),
  },
  countsLateVotes: {
    rule: 'TM-3',
    referenceNumber: 'M17',
    requirementName: 'stale vote check',
    replacement: replacing(CANDIDATE_RULES, { isStaleResponse: () => false }),
  },
  countsLateReplies: {
    rule: 'TM-3',
    referenceNumber: 'M16',
    requirementName: 'stale acknowledgment check',
    replacement: replacing(REPLICATION_RULES, { isStaleResponse: () => false }),
  },
  votesTwice: {
    rule: 'RV-2',
    referenceNumber: 'M02',
    requirementName: 'one-vote-per-term rule',
    replacement: replacing(REQUEST_VOTE_RULES, { mayVoteFor: () => true }),
  },
  votesForAnyLog: {
    rule: 'RV-3',
    referenceNumber: 'M04',
    requirementName: 'election restriction',
    replacement: replacing(REQUEST_VOTE_RULES, { isAtLeastAsUpToDate: () => true }),
  },
  comparesLength: {
    rule: 'RV-3',
    referenceNumber: 'M05',
    requirementName: 'comparison of last log terms',
    replacement: replacing(REQUEST_VOTE_RULES, {
      isAtLeastAsUpToDate: (_term, lastLogIndex, _ownTerm, ownLastIndex) => lastLogIndex >= ownLastIndex,
    }),
  },
  comparesTerm: {
    rule: 'RV-3',
    referenceNumber: 'M06',
    requirementName: 'comparison of log lengths',
    replacement: replacing(REQUEST_VOTE_RULES, {
      isAtLeastAsUpToDate: (lastLogTerm, _index, ownLastTerm) => lastLogTerm >= ownLastTerm,
    }),
  },
  wantsLongerLog: {
    rule: 'RV-3',
    referenceNumber: 'M07',
    requirementName: 'acceptance of equally up-to-date logs',
    replacement: replacing(REQUEST_VOTE_RULES, {
      isAtLeastAsUpToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
        lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex > ownLastIndex),
    }),
  },
  deniedVoteResetsTimer: {
    rule: 'RV-5',
    referenceNumber: 'M31',
    requirementName: 'limit on when election timers reset',
    replacement: replacing(REQUEST_VOTE_RULES, { resetsElectionTimer: () => true }),
  },
  fixedTimeouts: {
    rule: 'EL-2',
    referenceNumber: 'M30',
    requirementName: 'randomization of election timeouts',
    replacement: replacing(ELECTION_TIMER_RULES, { electionTimeout: (_randomTimeout, min) => min }),
  },
  halfIsEnough: {
    rule: 'EL-3',
    referenceNumber: 'M03',
    requirementName: 'strict majority requirement',
    replacement: replacing(QUORUM_RULES, { quorumSize: (voters) => Math.max(1, Math.floor(voters.length / 2)) }),
  },
  acceptsOldLeader: {
    rule: 'AE-1',
    referenceNumber: 'M14',
    requirementName: 'rejection of stale AppendEntries',
    replacement: replacing(APPEND_ENTRIES_RULES, { isStaleRequest: () => false }),
  },
  skipsCheckOnHeartbeat: {
    rule: 'AE-2',
    referenceNumber: 'M11',
    requirementName: 'consistency check for heartbeats',
    replacement: replacing(APPEND_ENTRIES_RULES, {
      containsPrevEntry: (log, request) =>
        request.entries.length === 0 || APPEND_ENTRIES_RULES.containsPrevEntry(log, request),
    }),
  },
  appendsUnchecked: {
    rule: 'AE-2',
    referenceNumber: 'M11b',
    requirementName: 'consistency check',
    replacement: replacing(APPEND_ENTRIES_RULES, { containsPrevEntry: () => true }),
  },
  keepsConflicts: {
    rule: 'AE-3',
    referenceNumber: 'M13',
    requirementName: 'requirement to delete conflicting entries',
    replacement: replacing(APPEND_ENTRIES_RULES, { firstConflictIndex: () => NO_INDEX }),
  },
  truncatesAlways: {
    rule: 'AE-4',
    referenceNumber: 'M15',
    requirementName: 'check for conflicts before truncation',
    replacement: replacing(APPEND_ENTRIES_RULES, {
      firstConflictIndex: (log, { prevLogIndex }) => (prevLogIndex < lastIndex(log) ? prevLogIndex + 1 : NO_INDEX),
    }),
  },
  // A follower limits commitIndex by the end of its own log, instead of by the last entry that the request confirmed.
  commitsToEndOfLog: {
    rule: 'AE-5',
    referenceNumber: 'M12',
    requirementName: 'limit on a follower’s commitIndex',
    replacement: replacing(APPEND_ENTRIES_RULES, {
      newCommitIndex: (commitIndex, leaderCommit, _lastNewIndex, lastLogIndex) =>
        Math.max(commitIndex, Math.min(leaderCommit, lastLogIndex)),
    }),
  },
  commitsByCount: {
    rule: 'CM-1',
    referenceNumber: 'M10',
    requirementName: 'current-term commit rule',
    replacement: replacing(COMMIT_RULES, { isFromCurrentTerm: () => true }),
  },
  lowersCommitIndex: {
    rule: 'CM-3',
    referenceNumber: 'M34',
    requirementName: 'ban on decreasing commitIndex',
    replacement: replacing(APPEND_ENTRIES_RULES, {
      newCommitIndex: (_commitIndex, leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
    }),
  },
} as const satisfies Record<string, DisabledRule>;
