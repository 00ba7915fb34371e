/** Starts and pauses playback, and sets its speed. */
import type { Notices } from '../notices/notices.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { Player } from './player.ts';
import type { TimeSearchActions } from './time-search.ts';
import { MANUAL_SPEEDS, type PlaybackState, SPEEDS } from './state.ts';

export interface PlaybackActions {
  play(): void;
  pause(): void;
  togglePlay(): void;
  setAutoSpeed(): void;
  setSpeed(speed: number): void;
  /** Sets the speed at which a run with the manual clock is replayed: one of `MANUAL_SPEEDS`. */
  setManualSpeed(speed: number): void;
  increaseSpeed(): void;
  decreaseSpeed(): void;
}

type State = RunState & PlaybackState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly notices: Notices;
  readonly player: Player;
  readonly search: Pick<TimeSearchActions, 'cancelTimeSearch'>;
}

export function createPlayback({ store, notices, player, search }: Dependencies): PlaybackActions {
  const { getState, setState } = store;

  function play(): void {
    search.cancelTimeSearch();
    const reason = player.whyCannotAdvance();
    // `transport` is the topic of notices about the playback controls.
    if (reason !== '') notices.show('info', reason, 'transport');
    else player.play();
  }
  function pause(): void {
    search.cancelTimeSearch();
    player.pause();
  }
  const setSpeed = (speed: number) => player.setSpeedMode({ kind: 'fixed', speed });
  const setManualSpeed = (manualSpeed: number) => setState({ manualSpeed });
  /**
   * Moves to the next faster or slower step. It starts from the chosen speed, or from the current one in Auto mode. The
   * measured speed would be misleading at a fixed setting, because the machine may be too slow or the setting too
   * recent.
   */
  function changeSpeed(direction: 1 | -1): void {
    const { speedMode, speed: currentSpeed, isManualClock, manualSpeed } = getState();
    if (isManualClock)
      return setManualSpeed(
        MANUAL_SPEEDS[MANUAL_SPEEDS.findIndex((step) => step === manualSpeed) + direction] ?? manualSpeed,
      );
    const speed = speedMode.kind === 'fixed' ? speedMode.speed : currentSpeed;
    const nextSpeed =
      direction === 1 ? SPEEDS.find((step) => step > speed * 1.001) : SPEEDS.findLast((step) => step < speed * 0.999);
    if (nextSpeed !== undefined) setSpeed(nextSpeed);
  }

  return {
    play,
    pause,
    togglePlay: () => (getState().playing ? pause() : play()),
    setAutoSpeed: () => (getState().isManualClock ? setManualSpeed(1) : player.setSpeedMode({ kind: 'auto' })),
    setSpeed: (speed) => setSpeed(Math.min(Math.max(speed, SPEEDS[0]), SPEEDS.at(-1)!)),
    setManualSpeed,
    increaseSpeed: () => changeSpeed(1),
    decreaseSpeed: () => changeSpeed(-1),
  };
}
