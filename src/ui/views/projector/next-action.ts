/** Describes what the next press of a clicker will do. Keep this in sync with `store/presentation/clicker.ts`. */
import type { OpenLesson } from '../../store/index.ts';
import { projectorText } from './text.ts';

interface NextAction {
  readonly label: string;
  /** Whether the lesson is in a playback phase. */
  readonly isPlaying: boolean;
  /** Whether a press is ignored, because the class should watch the question's outcome. */
  readonly isDisabled: boolean;
}

export function nextProjectorAction(openLesson: OpenLesson | null, isPlaybackStopped: boolean): NextAction {
  const pausedAction = (label: string): NextAction => ({ label, isPlaying: false, isDisabled: false });
  if (openLesson === null) return pausedAction(projectorText.next.event);
  const { lesson, position } = openLesson;
  switch (position.phase) {
    case 'reading':
    case 'explaining':
      return pausedAction(
        position.step === lesson.steps.length - 1 ? projectorText.next.finish : projectorText.next.step,
      );
    case 'doingTask':
      return pausedAction(projectorText.next.skipTask);
    case 'asking':
      return pausedAction(projectorText.reveal);
    // The lesson is asking the class what just happened.
    case 'observing':
      return pausedAction(projectorText.continue);
    case 'movingToStep':
      return { label: projectorText.next.skipAhead, isPlaying: true, isDisabled: false };
    case 'watching':
    case 'replaying':
      return {
        label: isPlaybackStopped ? projectorText.next.resume : projectorText.next.watch,
        isPlaying: true,
        isDisabled: !isPlaybackStopped,
      };
    case 'ended':
      return pausedAction(projectorText.next.lesson);
  }
}
