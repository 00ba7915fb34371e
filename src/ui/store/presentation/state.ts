/** The state of the projector view's overlays and controls. */
export interface PresentationState {
  readonly isScreenBlank: boolean;
  /** The ring that highlights the mouse pointer; null if it is hidden. */
  readonly pointerRing: 'followsMouse' | 'pinned' | null;
  /** Whether everything except the selection is dimmed. */
  readonly isSpotlightOn: boolean;
  /**
   * True just after a question opens, when a clicker press was probably meant to skip ahead and must not reveal the
   * answer.
   */
  readonly questionJustOpened: boolean;
  readonly notesWindowOpen: boolean;
  /** The "Why?" explanation covers the projector view. */
  readonly isProjectorExplanationOpen: boolean;
  /** Whether the presenter has turned the logs on or off; null lets the projector view decide. */
  readonly projectorLogsOverride: boolean | null;
  /** Whether the presenter is typing a poll's vote counts, instead of clicking once for each raised hand. */
  readonly isTypingHandCounts: boolean;
  /** For each raised hand in a class poll, the index of the option that it voted for, in the order counted. */
  readonly countedHands: readonly number[];
}

export const initialPresentationState: PresentationState = {
  isScreenBlank: false,
  pointerRing: null,
  isSpotlightOn: false,
  questionJustOpened: false,
  notesWindowOpen: false,
  isProjectorExplanationOpen: false,
  projectorLogsOverride: null,
  isTypingHandCounts: false,
  countedHands: [],
};
