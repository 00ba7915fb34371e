/** Log replication at the leader (§5.3): heartbeats, and the responses that move nextIndex and matchIndex. */
import { receiversOf } from '../../../raft/core/configuration.ts';
import type { AppendEntriesResponse } from '../../../raft/core/messages.ts';
import type { Facts } from '../../../raft/core/reports.ts';
import type { Leader, Server } from '../../../raft/core/types.ts';
import type { Envelope } from '../../../sim/state/envelope.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { timeoutNowSent } from '../availability/transfer.ts';
import { ignoredMessageHappenings, type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { type EventScene, leaderRoleIn, recipientsOf, senderFactReader } from '../core/scene.ts';
import type { Happening } from '../happening.ts';
import { countsCopy } from './commitment.ts';

/** `entries` is the largest number of entries that any follower was sent in this round. */
export function heartbeatHappenings({ after, options }: SimEvent): Happening[] {
  const { persistent, volatile, id } = after!;
  const { role } = volatile;
  if (role.name !== 'leader') return [];
  const followers = receiversOf(after!, role, options).filter((server) => server !== id);
  // `sentIndex` is the last entry that the leader has sent to each follower.
  const entryCounts = followers.map((server) => role.sentIndex[server]! - role.nextIndex[server]! + 1);
  const heartbeat = {
    what: 'sendsHeartbeats',
    term: persistent.currentTerm,
    entries: Math.max(0, ...entryCounts),
  } as const;
  return [followers.length === 0 ? { ...heartbeat, alone: true } : heartbeat];
}

export function appendResponseHappenings(
  delivery: MessageDelivery,
  { success, matchIndex }: AppendEntriesResponse,
): Happening[] {
  const { from, before, after } = delivery;
  const roleBefore = before.volatile.role;
  const roleAfter = after.volatile.role;
  if (roleBefore.name !== 'leader' || roleAfter.name !== 'leader') return ignoredMessageHappenings(delivery);
  if (isFromNonMember(delivery)) return ignoredMessageHappenings(delivery);
  if (success)
    return [...timeoutNowSent(delivery), countsCopy(delivery, Math.max(matchIndex, roleAfter.matchIndex[from]!))];
  const nextIndex = roleAfter.nextIndex[from]!;
  if (nextIndex === roleBefore.nextIndex[from]) return ignoredMessageHappenings(delivery);
  return [{ what: 'lowersNextIndex', follower: from, nextIndex, was: roleBefore.nextIndex[from]! }];
}

/** Whether the leader ignored a response because its sender is not a member (MC-8). */
export const isFromNonMember = (delivery: MessageDelivery): boolean => rejectionBy(delivery, 'MC-8') !== null;

export const LEADER_READERS: RuleReaders = {
  'AE-6': { acted: ({ after }) => ({ currentTerm: after.persistent.currentTerm }) },
  'LR-3': {
    acted: (scene) => {
      const leader = leaderRoleIn(scene.after);
      if (leader === null) return undefined;
      const { nextIndex, sentIndex } = leader;
      const recipients = recipientsOf(scene, leader).filter((id) => sentIndex[id]! >= nextIndex[id]!);
      if (recipients.length === 0) return undefined;
      return {
        nextIndex: Math.min(...recipients.map((id) => nextIndex[id]!)),
        to: Math.max(...recipients.map((id) => sentIndex[id]!)),
      };
    },
  },
  'LR-4': {
    acted: ({ before, after, envelope }) =>
      readFollower(after, envelope, (leader, id) => ({
        follower: id,
        matchIndex: leader.matchIndex[id]!,
        nextIndex: leader.nextIndex[id]!,
      })) ?? finalResponseFacts(before, envelope),
  },
  'LR-5': {
    acted: backtrackFacts,
    refused: senderFactReader('follower'),
  },
  'LR-6': { acted: backtrackFacts },
};

function backtrackFacts({ before, after, envelope }: EventScene): Facts | undefined {
  const roleBefore = leaderRoleIn(before);
  if (roleBefore === null || envelope?.body.type !== 'AppendEntriesResponse') return undefined;
  const { conflictTerm, conflictIndex } = envelope.body;
  return readFollower(after, envelope, (leader, id) => ({
    follower: id,
    was: roleBefore.nextIndex[id]!,
    nextIndex: leader.nextIndex[id]!,
    ...(conflictIndex === 0 ? {} : { conflictTerm, conflictIndex }),
  }));
}

/** Recovers the follower's progress when this response made the leader step down and discard that state (MC-9). */
function finalResponseFacts(before: Server, envelope: Envelope | null): Facts | undefined {
  const roleBefore = leaderRoleIn(before);
  if (roleBefore === null || envelope?.body.type !== 'AppendEntriesResponse') return undefined;
  const matchIndex = Math.max(roleBefore.matchIndex[envelope.from]!, envelope.body.matchIndex);
  return { follower: envelope.from, matchIndex, nextIndex: matchIndex + 1 };
}

/** Reads the leader's state for the follower that sent the response. */
function readFollower(after: Server, envelope: Envelope | null, read: (leader: Leader, from: number) => Facts) {
  const leader = leaderRoleIn(after);
  return leader === null || envelope === null ? undefined : read(leader, envelope.from);
}
