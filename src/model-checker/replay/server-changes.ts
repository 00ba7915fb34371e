/** Describes how a server changed, as verb phrases that follow its name. */
import { entryAt, type Index, lastIndex, type Log, NOBODY, type Server } from '../../raft/index.ts';
import { sameEntry } from '../../raft/core/log.ts';
import type { NextOutcome } from '../types.ts';

export interface ServerDifference {
  readonly about: NextOutcome['about'];
  readonly description: string;
}

export const entriesText = (first: Index, last: Index): string =>
  first >= last ? `entry ${last}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;

/** The most important change comes first. */
export function serverDifferences(before: Server, after: Server): readonly ServerDifference[] {
  const found: ServerDifference[] = [];
  const add = (about: ServerDifference['about'], description: string) => found.push({ about, description });
  const { currentTerm, votedFor, log } = after.persistent;
  const { commitIndex } = after.volatile;
  const [oldRole, newRole] = [before.volatile.role.name, after.volatile.role.name];
  const isNewTerm = currentTerm !== before.persistent.currentTerm;
  if (newRole === 'leader' && (oldRole !== newRole || isNewTerm))
    add('leader', `becomes the leader of term ${currentTerm}`);
  const change = changeOf(before.persistent.log, log);
  if (change !== null) add('log', change);
  if (commitIndex > before.volatile.commitIndex) {
    const advances = `advances commitIndex to ${commitIndex}`;
    if (commitIndex > lastIndex(log)) add('commit', `${advances}, past the end of its log`);
    else if (oldRole === 'leader' && !isNewTerm) add('commit', advances);
    else add('commit', `applies ${entriesText(before.volatile.commitIndex + 1, commitIndex)}`);
  }
  if (oldRole === 'leader' && newRole !== oldRole) add('leader', 'steps down');
  const votes = votedFor !== NOBODY && (isNewTerm || votedFor !== before.persistent.votedFor);
  if (newRole === 'candidate' && isNewTerm) add('role', `becomes a candidate in term ${currentTerm}`);
  else if (votes && votedFor !== after.id) add('vote', `votes for S${votedFor}`);
  else if (isNewTerm && !votes) add('term', `updates its term to ${currentTerm}`);
  if (newRole === 'preCandidate' && oldRole !== newRole) add('role', 'starts a PreVote round');
  if (newRole === 'follower' && oldRole !== newRole && oldRole !== 'leader') add('role', 'reverts to follower');
  return found;
}

function changeOf(before: Log, after: Log): string | null {
  if (before === after) return null;
  if (after.base.index !== before.base.index) return `installs a snapshot through index ${after.base.index}`;
  const [oldLastIndex, newLastIndex] = [lastIndex(before), lastIndex(after)];
  let first = after.base.index + 1;
  while (first <= Math.min(oldLastIndex, newLastIndex) && sameEntry(entryAt(before, first)!, entryAt(after, first)!))
    first++;
  if (first <= oldLastIndex)
    return `${first <= newLastIndex ? 'overwrites' : 'deletes'} ${entriesText(first, oldLastIndex)}`;
  return first <= newLastIndex ? `appends ${entriesText(first, newLastIndex)}` : null;
}
