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
  /** The presenter is typing the hand counts as numbers. */
  readonly isTypingHandCounts: boolean;
  /** The option of each hand, in the order counted. */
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
