/**
 * The state after a step, which is built by changing a copy of the state before it. Changes can be undone, so the steps
 * from one state share that copy, and its hash is updated instead of recomputed.
 * The ghost state records facts about the run's past, and the budget counts the writes, crashes and other bounded
 * actions that are still allowed.
 */
import { type ObsoleteMessageTest, obsoleteMessageTest } from './obsolete-messages.ts';
import type { MessagePart, NodePart, NodeTransition, StateParts } from './state-parts.ts';
import { NO_GHOST_UPDATE, NO_PART } from './state-parts.ts';
import type { ExactHash } from './storage/recent-hashes.ts';
import type { RaftModel } from './types.ts';

/**
 * A state is a row with the id of each of its parts: the servers (nodes), the ghost state, the budget, and one slot for
 * each message that may be in flight. An empty message slot holds `NO_PART`.
 */
export type StateRow = Int32Array;

export const NO_SLOT = -1;

export class StepBuilder<Ghost> implements ExactHash {
  before: StateRow;
  readonly after: StateRow;
  /** The two halves of the state's hash, the exclusive or of its parts' hashes. Valid only after `computeHash`. */
  low = 0;
  high = 0;
  /** The step's events: at most a heartbeat, the request that it sends, and the reply. */
  readonly eventIds = new Int32Array(3);
  eventCount = 0;
  /** Indexes into a state row. */
  readonly ghostSlot: number;
  readonly budgetSlot: number;
  readonly firstMessageSlot: number;
  private readonly parts: StateParts<Ghost>;
  private readonly isObsolete: ObsoleteMessageTest | null;

  constructor(model: RaftModel<Ghost>, parts: StateParts<Ghost>) {
    this.parts = parts;
    this.isObsolete = obsoleteMessageTest(model);
    this.ghostSlot = model.nodes.length;
    this.budgetSlot = this.ghostSlot + 1;
    this.firstMessageSlot = this.budgetSlot + 1;
    this.before = this.after = new Int32Array(this.firstMessageSlot + (model.bounds.messagesInFlight ?? 0));
  }

  startFrom(state: StateRow): void {
    copyRow(state, this.after);
    this.before = state;
    this.eventCount = 0;
  }

  computeHash(): void {
    const { after, parts } = this;
    let low = 0;
    let high = 0;
    for (let slot = after.length - 1; slot >= 0; slot--) {
      const hash = parts.hashes[after[slot]!]!;
      low ^= hash.low;
      high ^= hash.high;
    }
    this.low = low;
    this.high = high;
  }

  changesState(): boolean {
    const { before, after } = this;
    for (let slot = 0; slot < before.length; slot++) if (before[slot] !== after[slot]) return true;
    return false;
  }

  /** Applies one event at one server. Returns the id of the ghost state before the event, which `undo` needs. */
  apply(transition: NodeTransition): number {
    const { after, ghostSlot } = this;
    const ghostId = after[ghostSlot]!;
    after[transition.slot] = transition.afterId;
    this.low ^= transition.low;
    this.high ^= transition.high;
    this.eventIds[this.eventCount++] = transition.id;
    if (transition.ghostUpdateKey !== NO_GHOST_UPDATE)
      this.replace(ghostSlot, this.parts.ghostAfter(ghostId, transition));
    return ghostId;
  }

  undo(transition: NodeTransition, ghostId: number): void {
    this.after[transition.slot] = transition.beforeId;
    this.low ^= transition.low;
    this.high ^= transition.high;
    this.eventCount--;
    if (transition.ghostUpdateKey !== NO_GHOST_UPDATE) this.replace(this.ghostSlot, ghostId);
  }

  replace(slot: number, id: number): void {
    const oldId = this.after[slot]!;
    if (id === oldId) return;
    const { hashes } = this.parts;
    this.after[slot] = id;
    this.low ^= hashes[oldId]!.low ^ hashes[id]!.low;
    this.high ^= hashes[oldId]!.high ^ hashes[id]!.high;
  }

  /** Puts the message into an empty slot, or removes it from its slot. */
  toggleMessage(slot: number, message: MessagePart): void {
    this.after[slot]! ^= message.id;
    this.low ^= message.low;
    this.high ^= message.high;
  }

  /**
   * Returns the first empty message slot, or `NO_SLOT` if there is none or the message is already in flight. A second
   * copy needs no slot, because the model can duplicate a message in flight.
   */
  findFreeSlot({ id }: MessagePart): number {
    const { after } = this;
    let freeSlot = NO_SLOT;
    for (let slot = after.length - 1; slot >= this.firstMessageSlot; slot--) {
      if (after[slot] === id) return NO_SLOT;
      if (after[slot] === NO_PART) freeSlot = slot;
    }
    return freeSlot;
  }

  /** Returns the first slot from `start` on whose message the step has made obsolete, or `NO_SLOT`. */
  findObsoleteSlot(start: number): number {
    const { before, after, parts, isObsolete } = this;
    if (isObsolete === null) return NO_SLOT;
    for (let slot = start; slot < after.length; slot++) {
      const id = after[slot]!;
      if (id === NO_PART) continue;
      const { modelMessage, senderSlot, receiverSlot } = parts.partById<MessagePart>(id);
      const sender = after[senderSlot]!;
      const receiver = after[receiverSlot]!;
      // A message can only have become obsolete if it is new, or if the step changed its sender or receiver.
      if (id === before[slot] && sender === before[senderSlot] && receiver === before[receiverSlot]) continue;
      if (isObsolete(modelMessage, parts.partById<NodePart>(sender).server, parts.partById<NodePart>(receiver).server))
        return slot;
    }
    return NO_SLOT;
  }
}

/** For such short rows, a loop is faster than `set`. */
export function copyRow(source: StateRow, target: StateRow): void {
  for (let slot = 0; slot < source.length; slot++) target[slot] = source[slot]!;
}
