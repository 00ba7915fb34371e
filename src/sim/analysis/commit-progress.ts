/**
 * Determines what a leader still needs before it can advance commitIndex (CM-1), for both the page and the
 * explanations. The leader must know that a majority has stored an entry from its own term. Counting replicas never
 * commits an entry from an earlier term (Figure 8).
 */
import type { Index, Term } from '../../raft/core/types.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import { type QuorumStatus } from './quorum-status.ts';

/** A view of a leader's log, built either from a world or from the part of the log that the page has. */
export interface LeaderLog {
  readonly currentTerm: Term;
  readonly commitIndex: Index;
  readonly lastIndex: Index;
  /** Returns the term of the entry at an index, or 0 if it is not known. */
  readonly termAt: (index: Index) => Term;
  /** Returns how many servers have stored the entry at an index, and how many are needed. */
  readonly copiesAt: (index: Index) => QuorumStatus;
  /** Whether the current-term commit rule (CM-1) is off, so that replicas of an entry from any term count. */
  readonly countsAnyTerm: boolean;
}

/** An entry and the number of servers that have stored it. */
export interface EntryReplication extends QuorumStatus {
  readonly index: Index;
  readonly term: Term;
}

export type CommitProgress =
  | { readonly needs: 'nothing' }
  /** The leader's newest entries are outside the known part of the log. */
  | { readonly needs: 'unknown' }
  /**
   * The leader has no entry from its own term. `inherited` is the last earlier-term entry that is on a majority, or the
   * last entry if there is none.
   */
  | { readonly needs: 'ownEntry'; readonly inherited: EntryReplication }
  /**
   * The leader needs more replicas of `next` ('copies'), or the replies for replicas that already exist ('answers').
   * Committing `next` commits all earlier entries. `inherited` is chosen as above, and is null if no earlier-term entry
   * is waiting.
   */
  | {
      readonly needs: 'copies' | 'answers';
      readonly next: EntryReplication;
      readonly inherited: EntryReplication | null;
    };

export function commitProgressOf(leader: LeaderLog): CommitProgress {
  const { currentTerm, commitIndex, lastIndex, countsAnyTerm, termAt, copiesAt } = leader;
  let next: EntryReplication | null = null;
  let inherited: EntryReplication | null = null;
  // Earlier entries have at least as many replicas, so the search can stop at the first inherited entry on a majority.
  for (let index = lastIndex; index > commitIndex && termAt(index) > 0; index--) {
    const entry = { index, term: termAt(index), ...copiesAt(index) };
    if (countsAnyTerm || entry.term === currentTerm) next = entry;
    else if (hasQuorum(entry)) {
      inherited = entry;
      break;
    } else inherited ??= entry;
  }
  if (next !== null) return { needs: hasQuorum(next) ? 'answers' : 'copies', next, inherited };
  return inherited === null
    ? { needs: lastIndex > commitIndex ? 'unknown' : 'nothing' }
    : { needs: 'ownEntry', inherited };
}
