/** Values that change on every animation frame, and so are kept out of the state. Only the animation loop reads them. */
import type { Micros } from '../../../sim/state/types.ts';
import type { MessageInFlight } from '../../../workers/simulation/frame/types.ts';

export interface LiveState {
  /** Simulated time drawn now. */
  readonly playhead: Micros;
  readonly playing: boolean;
  readonly speed: number;
  readonly messages: readonly MessageInFlight[];
  /** [setAt, deadline] by server id - 1; NaN when no timer runs. */
  readonly timers: Float64Array;
}
export type WritableLiveState = { -readonly [K in keyof LiveState]: LiveState[K] } & {
  /** The speed that is told: the one of this instant, or the measured one where the machine does not keep up. */
  reportedSpeed: number;
};

export const createLiveState = (): WritableLiveState => ({
  playhead: 0,
  playing: false,
  speed: 0,
  reportedSpeed: 0,
  messages: [],
  timers: new Float64Array(0),
});
