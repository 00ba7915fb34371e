/**
 * The rules of Figure 2 that can be disabled, in the order of its boxes. Each key names the resulting bug.
 *
 * `rule` is the catalog id of the rule that contains the requirement in `requirementName`. `replacement` is the
 * faulty function.
 */
import { lastIndex, termAt } from '../core/log.ts';
import { NO_INDEX, NOBODY, Vote } from '../core/types.ts';
import { repeatedVote, timesCounted } from '../core/votes.ts';
import type { DisabledRule } from './define.ts';

export const DISABLED_FIGURE_2_RULES = {
  forgetsVote: {
    rule: 'PS-2',
    requirementName: 'requirement to persist the vote',
    replacement: {
      group: 'recovery',
      functions: {
        recoveredState: ({ currentTerm, log }) => ({ currentTerm, votedFor: NOBODY, log }),
      },
    },
  },
  forgetsVoteOnStepDown: {
    rule: 'PS-2',
    requirementName: 'requirement to keep the vote when stepping down',
    replacement: { group: 'term', functions: { keepsVoteOnStepDown: () => false } },
  },
  forgetsTerm: {
    rule: 'PS-1',
    requirementName: 'requirement to persist the term',
    replacement: {
      group: 'recovery',
      functions: {
        recoveredState: ({ votedFor, log }) => ({ currentTerm: 0, votedFor, log }),
      },
    },
  },
  // A restarted server loses the last entry of its log.
  losesTail: {
    rule: 'PS-3',
    requirementName: 'requirement to persist the log',
    replacement: {
      group: 'recovery',
      functions: {
        recoveredState: ({ currentTerm, votedFor, log }) => ({
          currentTerm,
          votedFor,
          log: log.length === 0 ? log : { ...log, length: log.length - 1 },
        }),
      },
    },
  },
  // A leader counts its own copy of an entry toward the majority before that copy is on disk.
  countsUnwrittenCopy: {
    rule: 'PS-3',
    requirementName: 'requirement to wait for the leader’s disk write',
    replacement: { group: 'commit', functions: { ownMatchIndex: (_durableIndex, lastLogIndex) => lastLogIndex } },
  },
  ignoresTermOfReplies: {
    rule: 'TM-1',
    requirementName: 'check for a higher term in RPC replies',
    replacement: {
      group: 'term',
      functions: {
        adoptsTerm: (message, currentTerm, role) =>
          message.term > currentTerm && !(role === 'leader' && message.type.endsWith('Response')),
      },
    },
  },
  countsLateVotes: {
    rule: 'TM-3',
    requirementName: 'stale vote check',
    replacement: { group: 'candidate', functions: { isStaleResponse: () => false } },
  },
  countsLateReplies: {
    rule: 'TM-3',
    requirementName: 'stale acknowledgment check',
    replacement: { group: 'replication', functions: { isStaleResponse: () => false } },
  },
  votesTwice: {
    rule: 'RV-2',
    requirementName: 'one-vote-per-term rule',
    replacement: { group: 'requestVote', functions: { mayVoteFor: () => true } },
  },
  votesForAnyLog: {
    rule: 'RV-3',
    requirementName: 'election restriction',
    replacement: { group: 'requestVote', functions: { isAtLeastAsUpToDate: () => true } },
  },
  comparesLength: {
    rule: 'RV-3',
    requirementName: 'comparison of last log terms',
    replacement: {
      group: 'requestVote',
      functions: {
        isAtLeastAsUpToDate: (_term, lastLogIndex, _ownTerm, ownLastIndex) => lastLogIndex >= ownLastIndex,
      },
    },
  },
  comparesTerm: {
    rule: 'RV-3',
    requirementName: 'comparison of log lengths',
    replacement: {
      group: 'requestVote',
      functions: {
        isAtLeastAsUpToDate: (lastLogTerm, _index, ownLastTerm) => lastLogTerm >= ownLastTerm,
      },
    },
  },
  wantsLongerLog: {
    rule: 'RV-3',
    requirementName: 'acceptance of equally up-to-date logs',
    replacement: {
      group: 'requestVote',
      functions: {
        isAtLeastAsUpToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
          lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex > ownLastIndex),
      },
    },
  },
  deniedVoteResetsTimer: {
    rule: 'RV-5',
    requirementName: 'limit on when election timers reset',
    replacement: { group: 'requestVote', functions: { resetsElectionTimer: () => true } },
  },
  fixedTimeouts: {
    rule: 'EL-2',
    requirementName: 'randomization of election timeouts',
    replacement: { group: 'electionTimer', functions: { electionTimeout: (_randomTimeout, min) => min } },
  },
  halfIsEnough: {
    rule: 'EL-3',
    requirementName: 'strict majority requirement',
    replacement: { group: 'quorum', functions: { quorumSize: (voters) => Math.max(1, Math.floor(voters.length / 2)) } },
  },
  countsDuplicateVotes: {
    rule: 'EL-3',
    requirementName: 'duplicate vote check',
    replacement: {
      group: 'candidate',
      functions: {
        voteAfterResponse: (earlierVote, isGranted) => {
          if (timesCounted(earlierVote) === 0) return isGranted ? Vote.granted : Vote.denied;
          return isGranted ? repeatedVote(timesCounted(earlierVote) + 1) : earlierVote;
        },
      },
    },
  },
  acceptsOldLeader: {
    rule: 'AE-1',
    requirementName: 'rejection of stale AppendEntries',
    replacement: { group: 'appendEntries', functions: { isStaleRequest: () => false } },
  },
  skipsCheckOnHeartbeat: {
    rule: 'AE-2',
    requirementName: 'consistency check for heartbeats',
    replacement: {
      group: 'appendEntries',
      functions: {
        containsPrevEntry: (log, { prevLogIndex, prevLogTerm, entries }) =>
          entries.length === 0 || prevLogIndex < log.base.index || termAt(log, prevLogIndex) === prevLogTerm,
      },
    },
  },
  appendsUnchecked: {
    rule: 'AE-2',
    requirementName: 'consistency check',
    replacement: { group: 'appendEntries', functions: { containsPrevEntry: () => true } },
  },
  keepsConflicts: {
    rule: 'AE-3',
    requirementName: 'requirement to delete conflicting entries',
    replacement: { group: 'appendEntries', functions: { firstConflictIndex: () => NO_INDEX } },
  },
  truncatesAlways: {
    rule: 'AE-4',
    requirementName: 'check for conflicts before truncation',
    replacement: {
      group: 'appendEntries',
      functions: {
        firstConflictIndex: (log, { prevLogIndex }) => (prevLogIndex < lastIndex(log) ? prevLogIndex + 1 : NO_INDEX),
      },
    },
  },
  // A follower limits commitIndex by the end of its own log, instead of by the last entry that the request confirmed.
  commitsToEndOfLog: {
    rule: 'AE-5',
    requirementName: 'limit on a follower’s commitIndex',
    replacement: {
      group: 'appendEntries',
      functions: {
        newCommitIndex: (commitIndex, leaderCommit, _lastNewIndex, lastLogIndex) =>
          Math.max(commitIndex, Math.min(leaderCommit, lastLogIndex)),
      },
    },
  },
  trustsOutdatedReplies: {
    rule: 'LR-4',
    requirementName: 'check for outdated replies',
    replacement: { group: 'replication', functions: { checksForOutdatedReplies: () => false } },
  },
  commitsByCount: {
    rule: 'CM-1',
    requirementName: 'current-term commit rule',
    replacement: { group: 'commit', functions: { isFromCurrentTerm: () => true } },
  },
  lowersCommitIndex: {
    rule: 'CM-3',
    requirementName: 'ban on decreasing commitIndex',
    replacement: {
      group: 'appendEntries',
      functions: {
        newCommitIndex: (_commitIndex, leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
      },
    },
  },
} as const satisfies Record<string, DisabledRule>;
