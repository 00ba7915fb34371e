/** In front of a class: what the presentation shows besides the run. */
export interface PresentationState {
  readonly blank: boolean;
  /** A ring that follows the pointer, or was put down; null: none. */
  readonly pointer: 'follows' | 'held' | null;
  /** All but the selection is dimmed. */
  readonly spotlight: boolean;
  /** The question has only just come: nobody can have read it, and a press was still meant for the way to it. */
  readonly questionJustOpened: boolean;
  /** A second window tells the notes. */
  readonly notesWindowOpen: boolean;
  /** The "Why?" explanation covers the projector view. */
  readonly projectorWhy: boolean;
  /** Whether the presenter has turned the logs on or off; null lets the projector view decide. */
  readonly projectorLogs: boolean | null;
  /** The presenter is typing the hand counts as numbers. */
  readonly typingHands: boolean;
  /** The option of each hand, in the order counted. */
  readonly countedHands: readonly number[];
}

export const initialPresentationState: PresentationState = {
  blank: false,
  pointer: null,
  spotlight: false,
  questionJustOpened: false,
  notesWindowOpen: false,
  projectorWhy: false,
  projectorLogs: null,
  typingHands: false,
  countedHands: [],
};
