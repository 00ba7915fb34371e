/**
 * Maps the messages of a found run to messages in the simulator. Because the whole run is known in advance, it can
 * immediately drop a message that never arrives, and duplicate a message that arrives twice.
 */
import type { ModelMessage } from '../engine/choice.ts';
import { withoutRound } from '../engine/heartbeat-rounds.ts';
import { waitingReadsOf } from '../../raft/clients/read-index.ts';
import { type MessageId, nodeOf, type SimEvent, type World } from '../../sim/index.ts';
import { applyManualCommand } from './manual-world.ts';
import { toEarlierMessage, toModelMessage } from '../model.ts';

/** A future use of a message: the run either delivers it, or is certain to send it. */
export interface MessageUse {
  readonly flight: ModelMessage;
  readonly arrives: boolean;
}

export interface MessageMap {
  holds(flight: ModelMessage): boolean;
  /** Records the simulator's messages from `event` that correspond to the model's messages in `sent`. */
  note(event: SimEvent, sent: readonly ModelMessage[]): void;
  deliver(flight: ModelMessage, later: readonly MessageUse[]): SimEvent;
  dropNeedless(later: readonly MessageUse[]): void;
}

/** Fields that the search leaves unspecified and the simulator fills in. They are ignored when matching messages. */
const IGNORED_FIELDS = ['command', 'data', 'request'];
const labelOf = (flight: ModelMessage): string =>
  JSON.stringify(flight, (key, value) => (IGNORED_FIELDS.includes(key) ? undefined : value));

export function createMessageMap(world: World): MessageMap {
  const labels = new Map<MessageId, string>();
  for (const envelope of world.held) {
    const flight = toEarlierMessage(envelope);
    if (flight !== null) labels.set(envelope.id, labelOf(flight));
  }
  const copiesOf = (label: string): MessageId[] =>
    world.held.map(({ id }) => id).filter((id) => labels.get(id) === label);
  /**
   * Whether this request belongs to the heartbeat round of an earlier read, and so cannot confirm the search's read
   * (RI-3).
   */
  const isFromEarlierRound = ({ from, message }: ModelMessage): boolean =>
    message.type === 'AppendEntriesRequest' &&
    waitingReadsOf(nodeOf(world, from).server).some(({ round }) => round > (message.round ?? 0));

  return {
    holds: (flight) => copiesOf(labelOf(flight)).length > 0,
    note({ id }, sent) {
      for (const envelope of world.held) {
        const flight = envelope.sentBy === id ? toModelMessage(envelope) : null;
        const same = flight && sent.find((other) => labelOf(withoutRound(other)) === labelOf(withoutRound(flight)));
        if (same && !isFromEarlierRound(flight)) labels.set(envelope.id, labelOf(same));
      }
    },
    deliver(flight, later) {
      const label = labelOf(flight);
      const [message, ...others] = copiesOf(label).reverse();
      if (message === undefined)
        throw new Error(`The model checker sent a message that the simulator did not send: ${label}`);
      if (others.length === 0 && later.find((use) => labelOf(use.flight) === label)?.arrives) {
        labels.set(applyManualCommand(world, 'duplicate', { message }).firstSent, label);
      }
      return applyManualCommand(world, 'deliver', { message });
    },
    dropNeedless(later) {
      const needed = later.filter(({ arrives }) => arrives).map(({ flight }) => labelOf(flight));
      for (const { id } of world.held.toReversed()) {
        const index = needed.indexOf(labels.get(id) ?? '');
        if (index >= 0) needed.splice(index, 1);
        else applyManualCommand(world, 'drop', { message: id });
      }
    },
  };
}
