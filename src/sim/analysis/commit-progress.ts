/**
 * What a leader needs before it commits more (CM-1), judged here for the page and for explanations alike: an entry of its
 * own term on enough disks, and to have heard so. Copies alone never commit what it has inherited (Figure 8).
 */
import type { Index, Term } from '../../raft/core/types.ts';
import { hasQuorum } from '../../raft/core/quorum.ts';
import { type QuorumStatus } from './quorum-status.ts';

/** A leader's log as far as it is known: in a world or in what a page shows of one. */
export interface LeaderLog {
  readonly currentTerm: Term;
  readonly commitIndex: Index;
  readonly lastIndex: Index;
  /** Of its entry at an index; 0 where that is not known. */
  readonly termAt: (index: Index) => Term;
  /** On how many disks that entry is, and how many commit it. */
  readonly copiesAt: (index: Index) => QuorumStatus;
  /** CM-1 is off: copies of any term will do. */
  readonly anyTerm: boolean;
}

/** An entry, and who has agreed to it by storing it. */
export interface EntryReplication extends QuorumStatus {
  readonly index: Index;
  readonly term: Term;
}

export type CommitProgress =
  | { readonly needs: 'nothing' }
  /** Its newest entries are not shown. */
  | { readonly needs: 'unknown' }
  /** An entry of its own term, which it does not have. `inherited`: the last that has enough copies, or else the last. */
  | { readonly needs: 'ownEntry'; readonly inherited: EntryReplication }
  /**
   * Copies of `next`, or to hear of those there are; with it, all before it is committed. `inherited`: likewise what
   * waits for it; null for nothing.
   */
  | {
      readonly needs: 'copies' | 'answers';
      readonly next: EntryReplication;
      readonly inherited: EntryReplication | null;
    };

export function commitProgressOf(leader: LeaderLog): CommitProgress {
  const { currentTerm, commitIndex, lastIndex, anyTerm, termAt, copiesAt } = leader;
  let next: EntryReplication | null = null;
  let inherited: EntryReplication | null = null;
  // Copies grow towards the beginning of a log, so the first with enough of them ends the search.
  for (let index = lastIndex; index > commitIndex && termAt(index) > 0; index--) {
    const entry = { index, term: termAt(index), ...copiesAt(index) };
    if (anyTerm || entry.term === currentTerm) next = entry;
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
