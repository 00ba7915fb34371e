/** Whom a server has voted for in its current term, as its log and those of the others tell. */
import { NOBODY, type ServerId } from '../../raft/core/types.ts';
import { type ServerLog, isUpToDate } from './validity.ts';

/**
 * The leader of its term where that has left entries and the server can have voted for it; else itself, as a candidate that
 * nobody else has elected. So every vote is spent, and no second leader can come up in a term (RV-2).
 */
export function inferVotedFor({ id, currentTerm, log }: ServerLog, holders: readonly ServerLog[]): ServerId {
  if (currentTerm === 0) return NOBODY;
  const leader = holders
    .filter((other) => other.currentTerm === currentTerm && other.log.at(-1) === currentTerm)
    .reduce<ServerLog | null>((first, other) => (first && first.log.length >= other.log.length ? first : other), null);
  if (leader === null) return id;
  const base = leader.log.slice(0, leader.log.indexOf(currentTerm));
  return log.at(-1) === currentTerm || isUpToDate(base, log) ? leader.id : id;
}
