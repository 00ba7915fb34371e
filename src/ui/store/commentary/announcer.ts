/** What the live regions say: politely and not too often while playing, each event whole when stepping. */
import type { EventRow } from '../../../history/describe/types.ts';
import { violationAlert } from '../../../narration/index.ts';
import { conflictAlert } from '../../../narration/linearizability/conflict-headline.ts';
import { mainViolation } from '../../../sim/index.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { FramePublisher } from '../run/frames.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import type { CommentaryState } from './state.ts';
import type * as AnnouncementText from './announcement-text.ts';

export interface AnnouncerActions {
  /** Announces the state of the cluster to screen readers. */
  announceState(): void;
}

/** Wall milliseconds between two polite messages while playing. */
const MIN_INTERVAL_MS = 2500;
/** News that waits for its turn, newest first; the oldest of more is only counted. */
const MOST_NEWS = 32;

type State = ViewState & RunState & CommentaryState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly environment: Pick<StoreEnvironment, 'wall'>;
  readonly frames: Pick<FramePublisher, 'onBeforeFrame' | 'onVerdict'>;
}

export function createAnnouncer({ store, environment, frames }: Dependencies): AnnouncerActions {
  const { getState, setState } = store;
  let waiting: EventRow[] = [];
  let skipped = 0;
  /** Events taken when the last words were said. */
  let spokenTo = 0;
  let spokeAt = -Infinity;
  let announcementText: typeof AnnouncementText | undefined;

  /** `say` is given the state as it is now, even if the words have yet to load. */
  async function polite(say: (words: typeof AnnouncementText, state: State) => string): Promise<void> {
    const state = getState();
    announcementText ??= await import('./announcement-text.ts');
    const text = say(announcementText, state);
    const { announcements } = getState();
    // A live region stays silent when its text does not change, even where the same is asked for twice.
    setState({ announcements: { ...announcements, polite: text === announcements.polite ? `${text}\u00a0` : text } });
  }
  function forget(frame: Frame): void {
    waiting = [];
    skipped = 0;
    spokenTo = frame.events;
  }
  function announceVerdict(verdict: Frame['verdict']): void {
    const { announcements, verdict: before } = getState();
    if (verdict?.kind !== 'notLinearizable' || before.kind === 'notLinearizable') return;
    setState({ announcements: { ...announcements, alert: conflictAlert(verdict.conflict) } });
  }

  frames.onVerdict(announceVerdict);
  frames.onBeforeFrame((frame) => {
    const wall = environment.wall();
    const { verbosity, playing, violations } = getState();
    if (frame.keyframe) setState({ announcements: { polite: '', alert: '' } });
    announceVerdict(frame.verdict);
    const first = mainViolation(frame.violations ?? []);
    if (first && first.check !== mainViolation(violations)?.check) {
      setState({ announcements: { ...getState().announcements, alert: violationAlert(first) } });
    }
    if (frame.keyframe) {
      if (verbosity !== 'off' && frame.news.length > 0) void polite((words, state) => words.arrivalText(state, frame));
      return forget(frame);
    }
    waiting.unshift(...frame.news);
    skipped += frame.skipped + waiting.splice(MOST_NEWS).length;
    if (waiting.length === 0 || verbosity === 'off') return forget(frame);
    if (playing && wall - spokeAt < MIN_INTERVAL_MS) return;
    const others = verbosity === 'all' ? frame.events - spokenTo - waiting.length : skipped;
    const rows = waiting;
    void polite((words) => words.announcementOf(rows, Math.max(0, others)));
    spokeAt = wall;
    forget(frame);
  });

  return { announceState: () => void polite((words, state) => words.stateText(state)) };
}
