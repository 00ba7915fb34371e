/** Describes how a server changed, as verb phrases that follow its name. */
import { entryAt, type Index, lastIndex, type Log, NOBODY, type Server } from '../../raft/index.ts';
import { sameEntry } from '../../raft/core/log.ts';
import type { NextOutcome } from '../types.ts';

export interface ServerDifference {
  readonly category: NextOutcome['category'];
  readonly description: string;
}

export const entriesText = (first: Index, last: Index): string =>
  first >= last ? `entry ${last}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;

/** The most important change comes first. */
export function serverDifferences(before: Server, after: Server): readonly ServerDifference[] {
  const differences: ServerDifference[] = [];
  const add = (category: ServerDifference['category'], description: string) =>
    differences.push({ category, description });
  const { currentTerm, votedFor, log } = after.persistent;
  const { commitIndex } = after.volatile;
  const [oldRole, newRole] = [before.volatile.role.name, after.volatile.role.name];
  const isNewTerm = currentTerm !== before.persistent.currentTerm;
  if (newRole === 'leader' && (oldRole !== newRole || isNewTerm))
    add('leader', `becomes the leader of term ${currentTerm}`);
  const logChange = describeLogChange(before.persistent.log, log);
  if (logChange !== null) add('log', logChange);
  if (commitIndex > before.volatile.commitIndex) {
    const advanceText = `advances commitIndex to ${commitIndex}`;
    if (commitIndex > lastIndex(log)) add('commit', `${advanceText}, past the end of its log`);
    else if (oldRole === 'leader' && !isNewTerm) add('commit', advanceText);
    else add('commit', `applies ${entriesText(before.volatile.commitIndex + 1, commitIndex)}`);
  }
  if (oldRole === 'leader' && newRole !== oldRole) add('leader', 'steps down');
  const castsVote = votedFor !== NOBODY && (isNewTerm || votedFor !== before.persistent.votedFor);
  if (newRole === 'candidate' && isNewTerm) add('role', `becomes a candidate in term ${currentTerm}`);
  else if (castsVote && votedFor !== after.id) add('vote', `votes for S${votedFor}`);
  else if (isNewTerm && !castsVote) add('term', `updates its term to ${currentTerm}`);
  if (newRole === 'preCandidate' && oldRole !== newRole) add('role', 'starts a PreVote round');
  if (newRole === 'follower' && oldRole !== newRole && oldRole !== 'leader') add('role', 'reverts to follower');
  return differences;
}

function describeLogChange(before: Log, after: Log): string | null {
  if (before === after) return null;
  if (after.base.index !== before.base.index) return `installs a snapshot through index ${after.base.index}`;
  const [oldLastIndex, newLastIndex] = [lastIndex(before), lastIndex(after)];
  let firstDifference = after.base.index + 1;
  while (
    firstDifference <= Math.min(oldLastIndex, newLastIndex) &&
    sameEntry(entryAt(before, firstDifference)!, entryAt(after, firstDifference)!)
  )
    firstDifference++;
  if (firstDifference <= oldLastIndex)
    return `${firstDifference <= newLastIndex ? 'overwrites' : 'deletes'} ${entriesText(firstDifference, oldLastIndex)}`;
  return firstDifference <= newLastIndex ? `appends ${entriesText(firstDifference, newLastIndex)}` : null;
}
