/**
 * Two logs that agree at `index` but not at the earlier index `differs`. This check is separate from `validity.ts`
 * because `parseRun` needs only this one, and is part of the first download.
 */
import type { Index, Term } from '../../raft/core/types.ts';

export interface LogMatchingViolation {
  readonly index: Index;
  readonly differs: Index;
}

/** Checks that two logs with the same term at an index are identical up to it (§5.3). Returns null if they are. */
export function findLogMatchingViolation(a: readonly Term[], b: readonly Term[]): LogMatchingViolation | null {
  const shared = a.findLastIndex((term, i) => b[i] === term);
  const differs = a.findIndex((term, i) => i < shared && b[i] !== term);
  return differs < 0 ? null : { index: shared + 1, differs: differs + 1 };
}
