/**
 * The simulator records only the first entry that is committed at an index. After a safety violation, a leader can
 * commit a different one, which is just as committed by the definition in §5.3.
 */
import { entryAt } from '../../../raft/core/log.ts';
import type { Term } from '../../../raft/core/types.ts';
import type { LogCell } from '../../../sim/analysis/log-cell.ts';
import { entryText, type World } from '../../../sim/index.ts';
import { allLeaders } from '../../../sim/state/ghost.ts';
import type { LogWindow } from '../frame/types.ts';

/** Returns the term of a leader that has committed the entry. Returns null if none has, or if there is no violation. */
export function commitTermAfterViolation(
  { ghostState, violations }: World,
  { index, term, command }: Pick<LogCell, 'index' | 'term' | 'command'>,
): Term | null {
  if (ghostState === null || violations.length === 0) return null;
  for (const leader of allLeaders(ghostState)) {
    const entry = index <= leader.lastCommittedIndex ? entryAt(leader.log, index) : undefined;
    if (entry?.term === term && entryText(entry) === command) return leader.term;
  }
  return null;
}

export const withConflictingCommits = (window: LogWindow, world: World): LogWindow => ({
  ...window,
  entries: window.entries.map((cell) =>
    commitTermAfterViolation(world, cell) === null ? cell : { ...cell, committed: true },
  ),
});
