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

/** `stopped` is true if the presenter has stopped playback. */
export function nextProjectorAction(open: OpenLesson | null, stopped: boolean): NextAction {
  const whilePaused = (label: string): NextAction => ({ label, isPlaying: false, isDisabled: false });
  if (open === null) return whilePaused(projectorText.next.event);
  const { lesson, position } = open;
  switch (position.phase) {
    case 'reading':
    case 'explaining':
      return whilePaused(
        position.step === lesson.steps.length - 1 ? projectorText.next.finish : projectorText.next.step,
      );
    case 'doing':
      return whilePaused(projectorText.next.skipTask);
    case 'asking':
      return whilePaused(projectorText.reveal);
    case 'observing':
      return whilePaused(projectorText.continue);
    case 'going':
      return { label: projectorText.next.skipAhead, isPlaying: true, isDisabled: false };
    case 'watching':
    case 'replaying':
      return {
        label: stopped ? projectorText.next.resume : projectorText.next.watch,
        isPlaying: true,
        isDisabled: !stopped,
      };
    case 'ended':
      return whilePaused(projectorText.next.lesson);
  }
}
