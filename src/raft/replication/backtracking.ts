/** Finds where a follower's log diverges from the leader's (§5.3), going back one entry or one term at a time. */
import { firstIndexOfTerm, lastIndex, lastIndexWithTerm, type Log, termAt } from '../core/log.ts';
import { type AppendEntriesResponse, type ConflictHint, NO_CONFLICT_HINT } from '../core/messages.ts';
import { activeRules } from '../core/rules.ts';
import { type Index, NO_INDEX, NO_TERM, type Options, type Term } from '../core/types.ts';

/** Callers get these through `activeRules`, which replaces any rule that the user has turned off. */
export const BACKTRACKING_RULES = {
  /** Log backtracking (LR-5): a rejection is stale if its request was sent before nextIndex last changed. */
  isStaleRejection: (prevLogIndex: Index, nextIndex: Index): boolean => prevLogIndex !== nextIndex - 1,
  /**
   * "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (§5.3, LR-5). With a conflict
   * hint, nextIndex skips a whole term (fast log backtracking, LR-6). It always stays above matchIndex.
   */
  nextIndexAfterRejection(log: Log, nextIndex: Index, matchIndex: Index, rejection: AppendEntriesResponse): Index {
    const decremented = nextIndex - 1;
    const proposedIndex = hasConflictHint(rejection) ? skipTerm(log, decremented, rejection) : decremented;
    return Math.max(matchIndex + 1, Math.min(proposedIndex, decremented));
  },
  /** For the conflict hint: the follower's term at prevLogIndex, or `NO_TERM` if its log is too short. */
  conflictTerm: (log: Log, prevLogIndex: Index): Term => termAt(log, prevLogIndex),
  /** For the hint: the follower's first index with that term, or its last index + 1 if its log is too short. */
  conflictIndex: (log: Log, prevLogIndex: Index): Index =>
    prevLogIndex > lastIndex(log) ? lastIndex(log) + 1 : firstIndexOfTerm(log, prevLogIndex),
};

/** Fast log backtracking (LR-6): the hint that a follower adds to its reply after a log mismatch. */
export function conflictHintOf(log: Log, prevLogIndex: Index, options: Options): ConflictHint {
  if (!options.fastBacktrack) return NO_CONFLICT_HINT;
  const rules = activeRules(BACKTRACKING_RULES, options);
  return { conflictTerm: rules.conflictTerm(log, prevLogIndex), conflictIndex: rules.conflictIndex(log, prevLogIndex) };
}

export const hasConflictHint = ({ conflictIndex }: ConflictHint): boolean => conflictIndex !== NO_INDEX;

/**
 * If the leader has entries of the conflicting term, the logs may match up to its last such entry. Otherwise, all of
 * the follower's entries in that term conflict. Searching only before prevLogIndex guarantees that nextIndex decreases,
 * even if the leader has that term at a later index.
 */
function skipTerm(log: Log, prevLogIndex: Index, { conflictTerm, conflictIndex }: ConflictHint): Index {
  const lastIndexOfTerm = conflictTerm === NO_TERM ? NO_INDEX : lastIndexWithTerm(log, conflictTerm, prevLogIndex);
  return lastIndexOfTerm === NO_INDEX ? conflictIndex : lastIndexOfTerm + 1;
}
