/** Plays what the attributes ask for: from a moment, up to another, by itself or when the reader wants it. */
import type { Micros } from '../../../sim/state/types.ts';
import { actions, useStore, type State } from '../../store/index.ts';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import type { EmbedAttributes } from './attributes.ts';
import { isManualClockIdle } from '../../store/run/position.ts';

type Span = Pick<EmbedAttributes, 'from' | 'to'>;

/** Begins as asked; the answer ends it. With reduced motion nothing moves unasked. */
export function startEmbedPlayback({ from, to, autoplay }: EmbedAttributes): () => void {
  let over = false;
  void afterFirstPaint().then(async () => {
    if (over) return;
    if (from !== null) await goTo(from);
    if (autoplay && !useStore.getState().reducedMotion) toggleEmbedPlayback({ from, to });
  });
  const leave = useStore.subscribe(({ playing, clock }) => {
    // The page hears of time a dozen times a second: what was played beyond the end is taken back.
    if (to !== null && playing && clock >= to) actions.seek(to);
  });
  return () => {
    over = true;
    leave();
  };
}

/** Under the manual clock a run goes no further than it is known: here nobody chooses what happens next. */
export const isPlaybackOver = isManualClockIdle;

/** It is over, and nothing has happened in it. */
export const isRunEmpty = (state: State): boolean => isPlaybackOver(state) && state.end.now === 0;

/** At its end a span begins anew, and so does a run that is over. */
export function toggleEmbedPlayback({ from, to }: Span): void {
  const state = useStore.getState();
  const { playing, clock, end } = state;
  if (isRunEmpty(state)) return;
  if (playing || (!isPlaybackOver(state) && (to === null || clock < to))) return actions.togglePlay();
  void goTo(from !== null && from < end.now ? from : 0).then(actions.play);
}

/** Resolves when the picture stands there; beyond what is known the run goes on to it, if it can. */
function goTo(at: Micros): Promise<void> {
  const { end, manual } = useStore.getState();
  const aim = manual ? Math.min(at, end.now) : at;
  const isThere = ({ clock, search }: State) => search === null && clock === aim;
  if (aim <= end.now) actions.seek(aim);
  else actions.runTo(aim);
  if (isThere(useStore.getState())) return Promise.resolve();
  return new Promise((resolve) => {
    const leave = useStore.subscribe((state) => {
      if (!isThere(state)) return;
      leave();
      resolve();
    });
  });
}
