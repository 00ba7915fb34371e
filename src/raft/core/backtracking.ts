/** Finds where a follower's log diverges from the leader's (§5.3), going back one entry or one term at a time. */
import { lastIndexWithTerm, type Log } from './log.ts';
import type { AppendEntriesResponse } from './messages.ts';
import type { Index } from './types.ts';

/**
 * LR-5, LR-6: returns the new nextIndex after the follower rejected the request with prevLogIndex = nextIndex - 1.
 * nextIndex always decreases, but stays above matchIndex. Without a conflict hint, it decreases by one.
 */
export function nextIndexAfterRejection(
  log: Log,
  nextIndex: Index,
  matchIndex: Index,
  { conflictTerm, conflictIndex }: AppendEntriesResponse,
): Index {
  const proposedIndex = conflictIndex === 0 ? nextIndex - 1 : skipTerm(log, nextIndex - 1, conflictTerm, conflictIndex);
  return Math.max(matchIndex + 1, Math.min(proposedIndex, nextIndex - 1));
}

/**
 * If the leader has entries of the conflicting term, the logs may match up to its last such entry. Otherwise, all of
 * the follower's entries in that term conflict. Searching only before prevLogIndex guarantees that nextIndex decreases,
 * even if the leader has that term at a later index.
 */
function skipTerm(log: Log, prevLogIndex: Index, conflictTerm: number, conflictIndex: Index): Index {
  const lastIndexOfTerm = conflictTerm === 0 ? 0 : lastIndexWithTerm(log, conflictTerm, prevLogIndex);
  return lastIndexOfTerm === 0 ? conflictIndex : lastIndexOfTerm + 1;
}
