/** The four facts about an entry that stay apart: on a majority, committed, known to be committed, applied. */
import { isMajority } from '../../raft/core/configuration.ts';
import { type Entry, entryAt, type Log, sameEntry } from '../../raft/core/log.ts';
import type { Index, ServerId } from '../../raft/core/types.ts';
import type { CommittedRecord } from '../state/ghost.ts';
import { currentConfiguration } from './configuration.ts';
import type { SimNode } from '../state/node.ts';
import { itemAt } from '../util/append-only-list.ts';
import { nodeOf, type World } from '../state/world.ts';

export interface Commitment {
  /** Stored at a majority. That alone commits nothing (Figure 8). */
  readonly majority: boolean;
  /** Every later leader holds it, whether or not anybody knows. False when the world is not watched. */
  readonly committed: boolean;
  /** This server knows. */
  readonly known: boolean;
  /** This server has applied it. */
  readonly applied: boolean;
}

/** Of the entry that `server` holds at `index`; null when it holds none. */
export function commitmentAt(world: World, server: ServerId, index: Index): Commitment | null {
  const { persistent, volatile } = nodeOf(world, server).server;
  const entry = entryHeldAt(world, persistent.log, index);
  if (entry === undefined) return null;
  return {
    majority: isOnMajority(world, entry),
    committed: isCommitted(world, entry),
    known: volatile.commitIndex >= index,
    applied: volatile.lastApplied >= index,
  };
}

/** Whether a server has stored the entry: it is on its disk, and nothing else is about to take its place there. */
export function hasStored(world: World, { status, durable, server }: SimNode, entry: Entry): boolean {
  return isInLog(world, durable.log, entry) && (status === 'down' || isInLog(world, server.persistent.log, entry));
}

/** Index and term alone name an entry only as long as no term has two leaders. */
export function isInLog(world: World, log: Log, entry: Entry): boolean {
  const own = entryHeldAt(world, log, entry.index);
  return own !== undefined && sameEntry(own, entry);
}

/**
 * What a log has at `index`, as an entry or within its snapshot (SN-10). A snapshot stands for what is committed; that is
 * not known where servers have applied different entries.
 */
export function entryHeldAt({ ghost, violations }: World, log: Log, index: Index): Entry | undefined {
  if (index > log.base.index) return entryAt(log, index);
  return ghost === null || violations.length > 0 ? undefined : itemAt(ghost.ledger, index - 1)?.entry;
}

/** Members or not. */
export const holdersOf = (world: World, entry: Entry): readonly ServerId[] =>
  world.nodes.filter((node) => hasStored(world, node, entry)).map(({ id }) => id);

/** JC-1: of the members, and while they change, of the old ones as well. */
export const isOnMajority = (world: World, entry: Entry): boolean =>
  isMajority(currentConfiguration(world), (id) => hasStored(world, nodeOf(world, id), entry));

export function isCommitted({ ghost }: World, entry: Entry): boolean {
  let row = ghost === null ? undefined : itemAt(ghost.ledger, entry.index - 1);
  if (row === undefined || !sameEntry(row.entry, entry)) return false;
  // An entry that was only treated as committed becomes committed with a later entry of the same log (§5.3).
  while (row.claimed) {
    const next: CommittedRecord | undefined = itemAt(ghost!.ledger, row.entry.index);
    if (next?.entry.prevTerm !== row.entry.term) return false;
    row = next;
  }
  return true;
}

/** Whether the entry is in a log that the run started with. Whether it was committed before the run is unknown. */
export const isFromStartingLogs = ({ run }: World, { index, term }: Pick<Entry, 'index' | 'term'>): boolean =>
  run.initial?.some(({ log }) => log[index - 1] === term) === true;

/** At `index` of a log, or else last before it: where another entry is committed, or was taken for that; 0 for nowhere. */
export function committedConflictIn({ ghost }: World, log: Log, index: Index): Index {
  const last = Math.min(index, ghost?.ledger.length ?? 0);
  const entry = entryAt(log, last);
  return entry === undefined || sameEntry(itemAt(ghost!.ledger, last - 1)!.entry, entry) ? 0 : last;
}

/** Every later leader holds the other entry that is committed, and removes this one with all that follow (AE-3). */
export const willBeOverwritten = (world: World, log: Log, index: Index): boolean =>
  !world.guaranteesVoid && committedConflictIn(world, log, index) > 0;
