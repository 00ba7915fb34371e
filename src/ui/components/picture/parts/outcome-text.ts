/** Short labels for what a server did. They are in the past tense, because the picture may show a later moment. */
import type { EventOutcome } from '../../../../history/index.ts';
import { entryRangeText } from './entry-range-text.ts';

/** Returns '' for an outcome that a picture doesn't label. */
export function outcomeLabel(outcome: EventOutcome): string {
  switch (outcome.what) {
    case 'startsElection':
      return outcome.timeoutNowSender || outcome.followsPreVote ? 'Started an election' : 'Timed out';
    case 'startsPreVote':
      return 'Timed out';
    case 'becomesLeader':
      return 'Won the election';
    case 'adoptsTerm':
      return outcome.previousRole === 'leader' ? 'Stepped down' : `Moved to term ${outcome.term}`;
    case 'stepsDownWithoutQuorum':
      return 'Stepped down: no majority';
    case 'stepsDownAfterRemoval':
      return 'Stepped down';
    case 'followsLeader':
      return `Accepted S${outcome.leader} as leader`;
    case 'votes':
      return `Voted for S${outcome.candidate}`;
    case 'grantsPreVote':
      return `Granted S${outcome.candidate} a pre-vote`;
    case 'deniesVote':
    case 'deniesPreVote':
      // Next to the voter's log, "Rejected S1: outdated log" would seem to describe that log.
      if (outcome.reason === 'logNotUpToDate') return `Denied: S${outcome.candidate}’s log is out of date`;
      return `Rejected S${outcome.candidate}: ${denialText(outcome)}`;
    case 'ignoresCandidate':
      return `Ignored S${outcome.candidate}`;
    case 'receivesHeartbeat':
      return outcome.hasNoElectionTimer ? '' : 'Reset its timer';
    case 'storesEntries':
      return `Appended ${entryRangeText(outcome.firstIndex, outcome.lastIndex)}`;
    case 'appendsCommand':
      return `Appended entry ${outcome.index}`;
    case 'deletesEntries':
      return `Deleted ${entryRangeText(outcome.firstIndex, outcome.lastIndex)}`;
    case 'alreadyHasEntries':
      return 'Left its log unchanged';
    case 'rejectsEntries':
      return `Rejected S${outcome.leader}: ${outcome.isLogMismatch ? 'log mismatch' : 'stale term'}`;
    case 'commits':
    case 'learnsCommit':
      return `Advanced commitIndex to ${outcome.lastIndex}`;
    case 'receivesChunk':
      return `Received chunk ${outcome.chunkNumber}`;
    case 'needsNoSnapshot': {
      const logHasSnapshotsLastEntry = outcome.hasLastEntry;
      return logHasSnapshotsLastEntry ? 'Kept its log' : 'Ignored the old snapshot';
    }
    case 'installsSnapshot':
      return 'Installed the snapshot';
    case 'ignores':
      return `Ignored S${outcome.from}’s message`;
    default:
      return '';
  }
}

function denialText({ reason, facts }: Extract<EventOutcome, { what: 'deniesVote' | 'deniesPreVote' }>): string {
  if (reason === 'hearsLeader') return facts['leaderId'] ? 'knows a leader' : 'a leader may be active';
  return reason === 'votedFor' ? 'already voted' : 'stale term';
}
