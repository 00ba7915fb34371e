/** Leadership transfer (diss. §3.10), at the leader and at the target. */
import { lastIndex } from '../../../raft/core/log.ts';
import { NOBODY, type Server, type ServerId } from '../../../raft/core/types.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { ignoredMessageHappenings, type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { type EventScene, leaderRoleIn, reportOf, senderFactReader } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

/**
 * Describes the start of a transfer (LT-1). If the target is up to date, the leader sends TimeoutNow immediately
 * (LT-3).
 */
export function transferStartHappenings({ fired, command }: SimEvent): Happening[] {
  if (command?.name !== 'transfer') return [];
  const to = Number(command.args['to']);
  const transferStart: Happening = { what: 'transfersLeadership', to };
  return fired.some(({ rule }) => rule === 'LT-3') ? [transferStart, { what: 'sendsTimeoutNow', to }] : [transferStart];
}

/** Describes the TimeoutNow that the leader sends when a response shows that the target is up to date (LT-3). */
export const timeoutNowSent = ({ fired, from }: MessageDelivery): Happening[] =>
  fired.some(({ rule }) => rule === 'LT-3') ? [{ what: 'sendsTimeoutNow', to: from }] : [];

/** An accepted TimeoutNow is described by the election that it starts. */
export const timeoutNowHappenings = (delivery: MessageDelivery): Happening[] =>
  rejectionBy(delivery, 'LT-3') === null ? [] : ignoredMessageHappenings(delivery);

/** Describes a transfer that was aborted because the leader's election timer expired (LT-4). */
export function transferTimeoutHappenings(event: SimEvent): Happening[] {
  const report = reportOf(event, 'LT-4');
  return report === undefined ? [] : [{ what: 'abortsTransfer', to: report.facts['transferee'] ?? NOBODY }];
}

/**
 * Describes the membership changes that the leader accepted in this event but delays until its transfer ends (LT-1).
 */
export function delayedChangeHappenings(event: SimEvent, after: Server): Happening[] {
  if ((leaderRoleIn(after)?.extras.transferee ?? NOBODY) === NOBODY) return [];
  return event.fired
    .filter(({ rule, verdict }) => rule === 'MC-6' && verdict === 'acted')
    .map(() => ({ what: 'waitsToChange', rule: 'LT-1', index: 0 }));
}

/** Returns the transfer target if the leader rejected a client command because of a transfer (LT-1). */
export const blockingTransferTarget = (event: SimEvent): ServerId | undefined =>
  reportOf(event, 'LT-1')?.facts['transferee'];

const targetOf = ({ before, after }: EventScene): ServerId =>
  (leaderRoleIn(after) ?? leaderRoleIn(before))?.extras.transferee ?? NOBODY;

export const TRANSFER_READERS: RuleReaders = {
  'LT-1': { rejectedFor: () => 'transfer' },
  'LT-2': {
    // A removed leader steps down in the same event (MC-9) and loses matchIndex. The target is up to date in that case.
    acted: (scene) => {
      const transferee = targetOf(scene);
      const { log } = scene.after.persistent;
      return { transferee, matchIndex: leaderRoleIn(scene.after)?.matchIndex[transferee] ?? lastIndex(log) };
    },
  },
  'LT-3': {
    // This rule fires both at the leader that sends TimeoutNow and at the target that receives it.
    acted: (scene, reportedFacts) =>
      scene.envelope?.body.type === 'TimeoutNowRequest'
        ? senderFactReader('leaderId')(scene, reportedFacts)
        : { transferee: targetOf(scene) },
    refused: senderFactReader('leaderId'),
    rejectedFor: () => 'role',
  },
  'LT-4': {
    // A transfer ends when it times out or when a new transfer replaces it. The `successor` fact is the new target.
    acted: ({ after, command }) =>
      command?.name === 'transfer' ? { successor: leaderRoleIn(after)?.extras.transferee ?? 0 } : undefined,
  },
};
