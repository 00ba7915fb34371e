/** Separate from `validity.ts`, because parsing a run needs only this check and is part of the first download. */
import type { Index, Term } from '../../raft/core/types.ts';

export interface LogMatchingViolation {
  readonly index: Index;
  readonly differs: Index;
}

/** Log Matching (§5.3): two logs that hold the same term at an index are the same up to there. Null where they are. */
export function findLogMatchingViolation(a: readonly Term[], b: readonly Term[]): LogMatchingViolation | null {
  const shared = a.findLastIndex((term, i) => b[i] === term);
  const differs = a.findIndex((term, i) => i < shared && b[i] !== term);
  return differs < 0 ? null : { index: shared + 1, differs: differs + 1 };
}
