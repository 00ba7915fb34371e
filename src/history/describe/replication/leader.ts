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

/** `entries`: how many the follower that lacks most was sent, or would have been but for the limit of one message. */
export function heartbeatHappenings({ after, options }: SimEvent): Happening[] {
  const { persistent, volatile, id } = after!;
  const { role } = volatile;
  if (role.name !== 'leader') return [];
  const others = receiversOf(after!, role, options).filter((server) => server !== id);
  const sent = others.map((server) => role.sentIndex[server]! - role.nextIndex[server]! + 1);
  const beat = { what: 'sendsHeartbeats', term: persistent.currentTerm, entries: Math.max(0, ...sent) } as const;
  return [others.length === 0 ? { ...beat, alone: true } : beat];
}

export function appendResponseHappenings(
  here: MessageDelivery,
  { success, matchIndex }: AppendEntriesResponse,
): Happening[] {
  const { from, before, after } = here;
  const was = before.volatile.role;
  const is = after.volatile.role;
  if (was.name !== 'leader' || is.name !== 'leader') return ignoredMessageHappenings(here);
  if (isFromNonMember(here)) return ignoredMessageHappenings(here);
  if (success) return [...timeoutNowSent(here), countsCopy(here, Math.max(matchIndex, is.matchIndex[from]!))];
  const nextIndex = is.nextIndex[from]!;
  if (nextIndex === was.nextIndex[from]) return ignoredMessageHappenings(here);
  return [{ what: 'stepsBack', follower: from, nextIndex, was: was.nextIndex[from]! }];
}

/** MC-8: the leader ignored a response because its sender is not a member. */
export const isFromNonMember = (here: MessageDelivery): boolean => rejectionBy(here, 'MC-8') !== null;

export const LEADER_READERS: RuleReaders = {
  'AE-6': { acted: ({ after }) => ({ currentTerm: after.persistent.currentTerm }) },
  'LR-3': {
    acted: (scene) => {
      const leader = leaderRoleIn(scene.after);
      if (leader === null) return undefined;
      const { nextIndex, sentIndex } = leader;
      const sent = recipientsOf(scene, leader).filter((id) => sentIndex[id]! >= nextIndex[id]!);
      if (sent.length === 0) return undefined;
      return {
        nextIndex: Math.min(...sent.map((id) => nextIndex[id]!)),
        to: Math.max(...sent.map((id) => sentIndex[id]!)),
      };
    },
  },
  'LR-4': {
    acted: ({ before, after, envelope }) =>
      follower(after, envelope, (leader, id) => ({
        follower: id,
        matchIndex: leader.matchIndex[id]!,
        nextIndex: leader.nextIndex[id]!,
      })) ?? lastAnswer(before, envelope),
  },
  'LR-5': {
    acted: steppedBack,
    refused: senderFactReader('follower'),
  },
  'LR-6': { acted: steppedBack },
};

function steppedBack({ before, after, envelope }: EventScene): Facts | undefined {
  const was = leaderRoleIn(before);
  if (was === null || envelope?.body.type !== 'AppendEntriesResponse') return undefined;
  const { conflictTerm, conflictIndex } = envelope.body;
  return follower(after, envelope, (leader, id) => ({
    follower: id,
    was: was.nextIndex[id]!,
    nextIndex: leader.nextIndex[id]!,
    ...(conflictIndex === 0 ? {} : { conflictTerm, conflictIndex }),
  }));
}

/** MC-9: with this answer the leader has stepped down, and keeps nothing of it. */
function lastAnswer(before: Server, envelope: Envelope | null): Facts | undefined {
  const was = leaderRoleIn(before);
  if (was === null || envelope?.body.type !== 'AppendEntriesResponse') return undefined;
  const matchIndex = Math.max(was.matchIndex[envelope.from]!, envelope.body.matchIndex);
  return { follower: envelope.from, matchIndex, nextIndex: matchIndex + 1 };
}

/** What a leader knows of the follower that answered it. */
function follower(after: Server, envelope: Envelope | null, read: (leader: Leader, from: number) => Facts) {
  const leader = leaderRoleIn(after);
  return leader === null || envelope === null ? undefined : read(leader, envelope.from);
}
