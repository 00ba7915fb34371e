/**
 * Which message of the simulator stands for which of a found run. Knowing the whole run, it drops at once what will never
 * arrive, and duplicates what will arrive twice.
 */
import type { ModelMessage } from '../engine/choice.ts';
import { withoutRound } from '../engine/heartbeat-rounds.ts';
import { waitingReadsOf } from '../../raft/clients/read-index.ts';
import { type MessageId, nodeOf, type SimEvent, type World } from '../../sim/index.ts';
import { applyManualCommand } from './manual-world.ts';
import { toEarlierMessage, toModelMessage } from '../model.ts';

/** A run needs a message to arrive, or is sure to send it. */
export interface MessageUse {
  readonly flight: ModelMessage;
  readonly arrives: boolean;
}

export interface MessageMap {
  holds(flight: ModelMessage): boolean;
  /** The event has sent these in the search. */
  note(event: SimEvent, sent: readonly ModelMessage[]): void;
  deliver(flight: ModelMessage, later: readonly MessageUse[]): SimEvent;
  dropNeedless(later: readonly MessageUse[]): void;
}

/** The simulator fills in what the search leaves open: values, and the numbers of requests. */
const OPEN = ['command', 'data', 'request'];
const labelOf = (flight: ModelMessage): string =>
  JSON.stringify(flight, (key, value) => (OPEN.includes(key) ? undefined : value));

export function createMessageMap(world: World): MessageMap {
  const labels = new Map<MessageId, string>();
  for (const envelope of world.held) {
    const flight = toEarlierMessage(envelope);
    if (flight !== null) labels.set(envelope.id, labelOf(flight));
  }
  const copiesOf = (label: string): MessageId[] =>
    world.held.map(({ id }) => id).filter((id) => labels.get(id) === label);
  /** RI-3: while a round for an earlier read is under way, that of the search's read has not begun. */
  const isEarly = ({ from, message }: ModelMessage): boolean =>
    message.type === 'AppendEntriesRequest' &&
    waitingReadsOf(nodeOf(world, from).server).some(({ round }) => round > (message.round ?? 0));

  return {
    holds: (flight) => copiesOf(labelOf(flight)).length > 0,
    note({ id }, sent) {
      for (const envelope of world.held) {
        const flight = envelope.sentBy === id ? toModelMessage(envelope) : null;
        const same = flight && sent.find((other) => labelOf(withoutRound(other)) === labelOf(withoutRound(flight)));
        if (same && !isEarly(flight)) labels.set(envelope.id, labelOf(same));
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
        const place = needed.indexOf(labels.get(id) ?? '');
        if (place >= 0) needed.splice(place, 1);
        else applyManualCommand(world, 'drop', { message: id });
      }
    },
  };
}
