/** Plausible replacements for a rule that fail. "Invent Raft" offers them as fixes, and most lists of rules omit them. */
import { termAt } from '../core/log.ts';
import type { DisabledRule } from './define.ts';

export const WRONG_FIXES = {
  needsEveryone: {
    rule: 'EL-3',
    requirementName: 'rule that a majority is enough',
    replacement: { group: 'quorum', functions: { quorumSize: (voters) => voters.length } },
  },
  comparesLengthFirst: {
    rule: 'RV-3',
    requirementName: 'priority of last log terms',
    replacement: {
      group: 'requestVote',
      functions: {
        isAtLeastAsUpToDate: (lastLogTerm, lastLogIndex, ownLastTerm, ownLastIndex) =>
          (lastLogIndex - ownLastIndex || lastLogTerm - ownLastTerm) >= 0,
      },
    },
  },
  dropsUncommitted: {
    rule: 'EL-5',
    requirementName: 'requirement that a new leader keep its log',
    replacement: { group: 'newLeader', functions: { lastKeptIndex: (_lastLogIndex, commitIndex) => commitIndex } },
  },
  // Entries are committed in order, so the leader's own entries wait for the inherited ones.
  inheritedNeedsEveryone: {
    rule: 'CM-1',
    requirementName: 'indirect commitment of earlier terms’ entries',
    replacement: {
      group: 'commit',
      functions: {
        isFromCurrentTerm(log, index, currentTerm, commitIndex, matchIndex = []) {
          while (index > commitIndex && termAt(log, index) === currentTerm) index--;
          return index === commitIndex || matchIndex.every((match, id) => id === 0 || match >= index);
        },
      },
    },
  },
} as const satisfies Record<string, DisabledRule>;
