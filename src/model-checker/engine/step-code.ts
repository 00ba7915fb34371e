/**
 * A step code identifies one of the steps from a state in a single integer. It refers to positions in the state row and
 * in a node's lists, never to part ids, so it means the same in every thread.
 */
import type { ResponseFate } from './choice.ts';

export type StepCode = number;

/** `earlierMessage` delivers a message from before the search. The other kinds are explained in `choice.ts`. */
export const StepKind = {
  earlierMessage: 0,
  request: 1,
  send: 2,
  action: 3,
  deliver: 4,
  duplicate: 5,
  drop: 6,
} as const;
export type StepKind = (typeof StepKind)[keyof typeof StepKind];

export const Fate = { arrives: 0, lost: 1, delayed: 2 } as const satisfies Record<ResponseFate, number>;
export type Fate = (typeof Fate)[keyof typeof Fate];

/**
 * Returns the code of a step whose reply arrives. Add another `Fate` to get the code of that variant. `slot` is the
 * row's node or message that starts the step, and `index` selects one of the node's requests or actions.
 */
export const stepCodeOf = (kind: StepKind, slot: number, index: number): StepCode =>
  (index << 13) | (slot << 5) | (kind << 2);

export const fateOf = (code: StepCode): Fate => (code & 0b11) as Fate;
export const kindOf = (code: StepCode): StepKind => ((code >> 2) & 0b111) as StepKind;
export const slotOf = (code: StepCode): number => (code >> 5) & 0xff;
export const indexOf = (code: StepCode): number => code >> 13;
