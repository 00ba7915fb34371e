/** Finds the messages that don't deserve a press of Next for themselves. */
import { lastIndex, termAt } from '#raft/core/log.ts';
import type { Server, ServerId } from '#raft/core/types.ts';
import { newestLeader } from '../analysis/configuration.ts';
import { messageTerm } from '../network/message-kind.ts';
import type { Envelope } from '../state/envelope.ts';
import { nodeOf, type World } from '../state/world.ts';
import { couldChangeState } from './message-effect.ts';

/** Whether the message belongs to an election or a pre-vote that is over, and would change nothing. */
export function isLeftFromElection(world: World, message: Envelope): boolean {
  const { from, to, body } = message;
  if (!body.type.includes('Vote')) return false;
  const { persistent, volatile } = nodeOf(world, body.type.endsWith('Request') ? from : to).server;
  const isOpen = body.type.startsWith('PreVote')
    ? volatile.role.name === 'preCandidate'
    : volatile.role.name === 'candidate' &&
      messageTerm(message) >= persistent.currentTerm &&
      newestLeader(world)?.server.persistent.currentTerm !== persistent.currentTerm;
  return !isOpen && !couldChangeState(world, message);
}

/** Whether the leader's AppendEntries to this follower only succeeds: no log is being repaired, and no leader steps down. */
export function onlySucceeds(leader: Server, follower: Server): boolean {
  const [{ role }, { log, currentTerm }, theirs] = [leader.volatile, leader.persistent, follower.persistent];
  if (role.name !== 'leader' || follower.volatile.role.name === 'leader' || theirs.currentTerm > currentTerm)
    return false;
  const nextIndex = role.nextIndex[follower.id]!;
  const lastShared = Math.min(lastIndex(log), lastIndex(theirs.log));
  if (nextIndex <= log.base.index || lastShared < nextIndex - 1) return false;
  // Only a rejection moves nextIndex back to an entry from an earlier term.
  const isRetry = nextIndex <= lastIndex(log) && termAt(log, nextIndex) !== currentTerm;
  return !isRetry && termAt(log, lastShared) === termAt(theirs.log, lastShared);
}

/** If the message is part of this leader's replication, returns the follower at its other end. */
export function followerIn(leader: Server, message: Envelope): ServerId | undefined {
  const { from, to, body } = message;
  if (messageTerm(message) !== leader.persistent.currentTerm) return undefined;
  if (body.type === 'AppendEntriesRequest' || body.type === 'InstallSnapshotRequest')
    return from === leader.id ? to : undefined;
  const isReply = body.type === 'AppendEntriesResponse' || body.type === 'InstallSnapshotResponse';
  return isReply && to === leader.id ? from : undefined;
}
