/**
 * The limits that an open lesson puts on the run. Lower slices depend on this interface and know nothing else about
 * lessons. `lessons/restrictions.ts` implements it from the state alone.
 */
import type { OpenScenario } from './state.ts';

export interface LessonLimits {
  isLessonOpen(): boolean;
  /** Why commands are rejected right now; '' if they are allowed. */
  whyCommandsBlocked(): string;
  /** Why Undo is rejected right now; '' if it is allowed. */
  whyUndoBlocked(): string;
  /** Why the run can't advance past the lesson's playback limit. */
  whyPlaybackLimited(): string;
  /**
   * The scenario that is being presented as a lesson. It is saved in place of the lesson's copy, which lacks the
   * scenario's notes and questions.
   */
  getPresentedScenario(): OpenScenario | undefined;
}
