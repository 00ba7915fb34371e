/** Leadership transfer (diss. §3.10), at the leader and at the target. */
import { lastIndex } from '../../../raft/core/log.ts';
import { NOBODY, type Server, type ServerId } from '../../../raft/core/types.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { ignoredMessageHappenings, type MessageDelivery, rejectionBy } from '../core/delivery.ts';
import type { RuleReaders } from '../core/rule-reader.ts';
import { type EventScene, leaderRoleIn, reportOf, senderFactReader } from '../core/scene.ts';
import type { Happening } from '../happening.ts';

/** LT-1, LT-3: a transfer begins. If the target is already up to date, the leader sends TimeoutNow immediately. */
export function transferStartHappenings({ fired, command }: SimEvent): Happening[] {
  if (command?.name !== 'transfer') return [];
  const to = Number(command.args['to']);
  const begun: Happening = { what: 'handsOver', to };
  return fired.some(({ rule }) => rule === 'LT-3') ? [begun, { what: 'letsLead', to }] : [begun];
}

/** LT-3: this response shows that the target is up to date, so the leader sends TimeoutNow. */
export const timeoutNowSent = ({ fired, from }: MessageDelivery): Happening[] =>
  fired.some(({ rule }) => rule === 'LT-3') ? [{ what: 'letsLead', to: from }] : [];

/** An accepted TimeoutNow is described by the election that it starts. */
export const timeoutNowHappenings = (here: MessageDelivery): Happening[] =>
  rejectionBy(here, 'LT-3') === null ? [] : ignoredMessageHappenings(here);

/** LT-4: the leader's election timer expired before the target took over. */
export function transferTimeoutHappenings(event: SimEvent): Happening[] {
  const report = reportOf(event, 'LT-4');
  return report === undefined ? [] : [{ what: 'leadsOn', to: report.facts['transferee'] ?? NOBODY }];
}

/** LT-1: each membership change that the leader accepted in this event waits for the transfer to end. */
export function delayedChangeHappenings(event: SimEvent, after: Server): Happening[] {
  if ((leaderRoleIn(after)?.extras.transferee ?? NOBODY) === NOBODY) return [];
  return event.fired
    .filter(({ rule, verdict }) => rule === 'MC-6' && verdict === 'acted')
    .map(() => ({ what: 'waitsToChange', rule: 'LT-1', index: 0 }));
}

/** LT-1: the target of the transfer because of which a leader rejected a client's command. */
export const blockingTransferTarget = (event: SimEvent): ServerId | undefined =>
  reportOf(event, 'LT-1')?.facts['transferee'];

const targetOf = ({ before, after }: EventScene): ServerId =>
  (leaderRoleIn(after) ?? leaderRoleIn(before))?.extras.transferee ?? NOBODY;

export const TRANSFER_READERS: RuleReaders = {
  'LT-1': { rejectedFor: () => 'transfer' },
  'LT-2': {
    // What a leader has confirmed of it goes where it steps down at once (MC-9): its log is level then.
    acted: (scene) => {
      const transferee = targetOf(scene);
      const { log } = scene.after.persistent;
      return { transferee, matchIndex: leaderRoleIn(scene.after)?.matchIndex[transferee] ?? lastIndex(log) };
    },
  },
  'LT-3': {
    // At the leader that says it, and at the successor that hears it.
    acted: (scene, reported) =>
      scene.envelope?.body.type === 'TimeoutNowRequest'
        ? senderFactReader('leaderId')(scene, reported)
        : { transferee: targetOf(scene) },
    refused: senderFactReader('leaderId'),
    rejectedFor: () => 'role',
  },
  'LT-4': {
    // Its time is over, or another is to take over in its place.
    acted: ({ after, command }) =>
      command?.name === 'transfer' ? { successor: leaderRoleIn(after)?.extras.transferee ?? 0 } : undefined,
  },
};
