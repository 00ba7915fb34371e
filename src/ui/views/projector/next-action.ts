/** What the next press of a clicker does, in two words: as `store/presentation/clicker.ts` does it. */
import type { OpenLesson } from '../../store/index.ts';
import { projectorText } from './text.ts';

interface Next {
  readonly does: string;
  /** The run is on its way. */
  readonly plays: boolean;
  /** A press does nothing: what decides a question is watched. */
  readonly waits: boolean;
}

/** `stopped`: somebody has stopped the run. */
export function nextProjectorAction(open: OpenLesson | null, stopped: boolean): Next {
  const rests = (does: string): Next => ({ does, plays: false, waits: false });
  if (open === null) return rests(projectorText.next.event);
  const { lesson, position } = open;
  switch (position.phase) {
    case 'reading':
    case 'explaining':
      return rests(position.step === lesson.steps.length - 1 ? projectorText.next.finish : projectorText.next.step);
    case 'doing':
      return rests(projectorText.next.skipTask);
    case 'asking':
      return rests(projectorText.reveal);
    case 'observing':
      return rests(projectorText.continue);
    case 'going':
      return { does: projectorText.next.skipAhead, plays: true, waits: false };
    case 'watching':
    case 'replaying':
      return { does: stopped ? projectorText.next.playOn : projectorText.next.watch, plays: true, waits: !stopped };
    case 'ended':
      return rests(projectorText.next.lesson);
  }
}
