/** Naive checks of the five safety properties in Figure 3. They are slow, but short and easy to verify. */
import { type Entry, entryAt, lastIndex, type Log, termAt } from '../core/log.ts';
import type { Index, Server, ServerId, Term } from '../core/types.ts';

export type SafetyProperty =
  | 'Election Safety'
  | 'Leader Append-Only'
  | 'Log Matching'
  | 'Leader Completeness'
  | 'State Machine Safety';

/**
 * Entries covered by a snapshot, which are those up to `log.base.index`, count as present, because they are committed and
 * reflected in the state machine.
 */
export class SafetyOracle {
  readonly violations = new Set<SafetyProperty>();
  private readonly leaderByTerm = new Map<Term, ServerId>();
  private readonly committed = new Map<Index, { entry: Entry; commitTerm: Term }>();
  private readonly applied = new Map<Index, Entry>();

  /** Checks one server's step, and compares its log with the logs of all servers. */
  observe(before: Server, after: Server, allServers: readonly Server[]): void {
    const { currentTerm, log } = after.persistent;
    const isLeader = after.volatile.role.name === 'leader';
    if (isLeader && before.volatile.role.name !== 'leader') this.checkNewLeader(after);
    if (isLeader && before.volatile.role.name === 'leader' && before.persistent.currentTerm === currentTerm) {
      if (!isPrefix(before.persistent.log, log)) this.violations.add('Leader Append-Only');
    }
    for (let index = log.base.index + 1; index <= Math.min(after.volatile.commitIndex, lastIndex(log)); index++) {
      if (!this.committed.has(index))
        this.committed.set(index, { entry: entryAt(log, index)!, commitTerm: currentTerm });
    }
    for (const other of allServers)
      if (!satisfiesLogMatching(log, other.persistent.log)) this.violations.add('Log Matching');
  }

  /** Checks an applied entry, given the server's earlier ones. No entry may be skipped or applied twice. */
  apply(index: Index, entry: Entry, alreadyApplied: readonly Entry[]): void {
    const firstAppliedEntry = this.applied.get(index);
    if (firstAppliedEntry === undefined) this.applied.set(index, entry);
    else if (!isSameEntry(firstAppliedEntry, entry)) this.violations.add('State Machine Safety');
    if (index !== alreadyApplied.length + 1) this.violations.add('State Machine Safety');
  }

  /**
   * Checks a restored snapshot. It must match what other servers applied, and must not roll the state machine back.
   */
  restore(snapshotEntries: readonly Entry[], alreadyApplied: readonly Entry[]): void {
    const matchesApplied = snapshotEntries.every((entry, i) => isSameEntry(this.applied.get(i + 1), entry));
    if (!matchesApplied || snapshotEntries.length < alreadyApplied.length) this.violations.add('State Machine Safety');
  }

  private checkNewLeader({ id, persistent: { currentTerm, log } }: Server): void {
    const firstLeader = this.leaderByTerm.get(currentTerm);
    if (firstLeader !== undefined && firstLeader !== id) this.violations.add('Election Safety');
    this.leaderByTerm.set(currentTerm, firstLeader ?? id);
    for (const [index, { entry, commitTerm }] of this.committed) {
      if (commitTerm < currentTerm && !containsEntry(log, index, entry)) this.violations.add('Leader Completeness');
    }
  }
}

const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a === b || (a?.term === b?.term && JSON.stringify(a?.payload) === JSON.stringify(b?.payload));

const containsEntry = (log: Log, index: Index, entry: Entry | undefined): boolean =>
  index <= log.base.index || isSameEntry(entryAt(log, index), entry);

function isPrefix(shorterLog: Log, longerLog: Log): boolean {
  for (let index = shorterLog.base.index + 1; index <= lastIndex(shorterLog); index++) {
    if (!containsEntry(longerLog, index, entryAt(shorterLog, index))) return false;
  }
  return true;
}

/**
 * Log Matching: if two logs have an entry with the same index and term, all earlier uncompacted entries are identical.
 */
function satisfiesLogMatching(a: Log, b: Log): boolean {
  const start = Math.max(a.base.index, b.base.index);
  let prefixesMatch = termAt(a, start) === termAt(b, start);
  for (let index = start + 1; index <= Math.min(lastIndex(a), lastIndex(b)); index++) {
    prefixesMatch &&= isSameEntry(entryAt(a, index), entryAt(b, index));
    if (!prefixesMatch && termAt(a, index) === termAt(b, index)) return false;
  }
  return true;
}
