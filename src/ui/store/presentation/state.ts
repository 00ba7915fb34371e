/** The state of the projector view's overlays and controls. */
export interface PresentationState {
  readonly blank: boolean;
  /** The pointer ring: it follows the mouse, is pinned in place (`held`), or is hidden (null). */
  readonly pointer: 'follows' | 'held' | null;
  /** Whether everything except the selection is dimmed. */
  readonly spotlight: boolean;
  /**
   * True just after a question opens, when a clicker press was probably meant to skip ahead and must not reveal the
   * answer.
   */
  readonly questionJustOpened: boolean;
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
