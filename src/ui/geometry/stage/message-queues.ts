/**
 * Lines up held messages along their routes without overlap. If there are too many, some are collapsed into a count.
 */
import { group } from 'd3';

export interface WaitingMessage {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  /** The length of the message's route, in pixels. */
  readonly length: number;
}
export interface MessageQueueLayout {
  /** Each message's position as a fraction of its route, by message id. */
  readonly fractions: ReadonlyMap<number, number>;
  /** The size of each collapsed group, by the id of its first message. The count is drawn behind the last glyph. */
  readonly counts: ReadonlyMap<number, number>;
  /** The ids of all collapsed messages. */
  readonly folded: ReadonlySet<number>;
}

/** The distance from one glyph to the next, in pixels. */
const PITCH = 27;

/**
 * Queues the messages in sending order, with the oldest in front. If both directions of a link have messages, each uses
 * the half that is closer to its receiver. The oldest messages are collapsed first, because they are mostly from past
 * terms. The message with id `keep` is never collapsed.
 */
export function layOutQueues(waiting: readonly WaitingMessage[], keep: number): MessageQueueLayout {
  const fractions = new Map<number, number>();
  const counts = new Map<number, number>();
  const folded = new Set<number>();
  const queues = group(waiting, ({ from, to }) => `${from} ${to}`);
  for (const queue of queues.values()) {
    const { from, to, length } = queue[0]!;
    const begin = queues.has(`${to} ${from}`) ? 0.5 : 0;
    const slots = Math.max(2, Math.floor(((1 - begin) * length) / PITCH));
    const overflow = queue.length <= slots ? 0 : queue.length - slots + 1;
    const hidden = new Set(queue.slice(0, overflow).map(({ id }) => id));
    if (hidden.delete(keep)) hidden.add(queue[overflow]!.id);
    const shown = queue.filter(({ id }) => !hidden.has(id));
    const slotCount = shown.length + Math.sign(overflow);
    const fractionOf = (slot: number) => begin + ((1 - begin) * (slot + 1)) / (slotCount + 1);
    shown.forEach(({ id }, i) => fractions.set(id, fractionOf(slotCount - 1 - i)));
    for (const id of hidden) {
      fractions.set(id, fractionOf(0));
      folded.add(id);
    }
    const [first] = hidden;
    if (first !== undefined) counts.set(first, overflow);
  }
  return { fractions, counts, folded };
}
