/** Lets time pass, and says how fast. */
import type { Moment } from '../../../history/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Parts } from '../parts.ts';
import type { State } from '../state.ts';
import { storeText } from '../text.ts';
import { MANUAL_SPEEDS, SPEEDS } from './state.ts';

export interface PlaybackActions {
  play(): void;
  pause(): void;
  togglePlay(): void;
  follow(): void;
  setSpeed(speed: number): void;
  /** One of `HAND_PACES`. */
  setHandPace(pace: number): void;
  faster(): void;
  slower(): void;
}

export function createPlayback(parts: Parts): PlaybackActions {
  const { getState, setState } = parts.store;

  function play(): void {
    parts.actions.cancelSearch();
    const still = whyCannotAdvance(getState());
    if (still !== '') parts.notices.say('info', still, 'transport');
    else parts.player.play();
  }
  function pause(): void {
    parts.actions.cancelSearch();
    parts.player.pause();
  }
  const setSpeed = (speed: number) => parts.player.setPace({ kind: 'fixed', speed });
  const setHandPace = (handPace: number) => setState({ handPace });
  /**
   * The named steps around the speed that is set, or around where Follow has taken it. What was reached under a set speed
   * says little: the machine may be slow, or the setting a moment old.
   */
  function shift(by: 1 | -1): void {
    const { pace, speed: followed, manual, handPace } = getState();
    if (manual) return setHandPace(MANUAL_SPEEDS[MANUAL_SPEEDS.findIndex((one) => one === handPace) + by] ?? handPace);
    const speed = pace.kind === 'fixed' ? pace.speed : followed;
    const next =
      by === 1 ? SPEEDS.find((step) => step > speed * 1.001) : SPEEDS.findLast((step) => step < speed * 0.999);
    if (next !== undefined) setSpeed(next);
  }

  return {
    play,
    pause,
    togglePlay: () => (getState().playing ? pause() : play()),
    follow: () => (getState().manual ? setHandPace(1) : parts.player.setPace({ kind: 'follow' })),
    setSpeed: (speed) => setSpeed(Math.min(Math.max(speed, SPEEDS[0]), SPEEDS.at(-1)!)),
    setHandPace,
    faster: () => shift(1),
    slower: () => shift(-1),
  };
}

/** Why no time passes where one stands; '' where it does. */
export function whyCannotAdvance(state: State): string {
  if (isHeld(state)) return isAsked(state) ? storeText.waitsForAnswer : storeText.waitsForLesson;
  return isManualClockIdle(state) ? storeText.nothingByItself : '';
}

/** Nobody may look further. */
export const isHeld = ({ hold, events, clock }: State): boolean => hasReached(hold, events, clock);

/** At this moment, or beyond it. */
export const hasReached = (moment: Moment | null | undefined, events: number, now: Micros): boolean =>
  moment != null && events >= moment.events && now >= moment.now;

const isAsked = ({ lesson }: State): boolean => /asking|observing/.test(lesson?.standing.phase ?? '');

/** Nothing happens by itself any more: the clock is manual, and what is known of the run has been seen. */
export function isManualClockIdle({ manual, events, end, run, clock }: State): boolean {
  return manual && events >= end.events && (run?.commands.at(-1)?.at ?? 0) <= clock;
}
