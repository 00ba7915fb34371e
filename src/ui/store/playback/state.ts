/** Where in time the page stands, and how time passes. */
import type { Micros } from '../../../sim/state/types.ts';
import type { MessageInFlight } from '../../../workers/simulation/frame/types.ts';

export interface PlaybackState {
  /** Simulated time of the shown frame, at human pace (a few times a second while playing, exact while paused). */
  readonly clock: Micros;
  readonly playing: boolean;
  readonly pace: SpeedMode;
  /** Of `HAND_PACES`, where the clock is manual. */
  readonly handPace: number;
  /** Speed at this instant, true also under Follow and when the machine is too slow. */
  readonly speed: number;
  readonly tooSlow: boolean;
  readonly interests: readonly KeyEventKind[];
  readonly search: TimeSearch | null;
}

export type SpeedMode = { readonly kind: 'follow' } | { readonly kind: 'fixed'; readonly speed: number };
/** 0.001 to 100, the named steps of the speed control. */
export const SPEEDS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100] as const;

/** What was chosen by hand is walked through at a pace of its own: so many times as fast as it is read. */
export const MANUAL_SPEEDS = [0.25, 0.5, 1, 2, 4] as const;

/** Kinds of events that "next key event" stops at; the reader chooses. */
export const KEY_EVENT_KINDS = ['role', 'vote', 'refusal', 'commit', 'apply', 'client', 'fault', 'violation'] as const;
export type KeyEventKind = (typeof KEY_EVENT_KINDS)[number];

/** A search through time that is under way. */
export interface TimeSearch {
  /** What for: "Run until S3 applies index 4". */
  readonly label: string;
  readonly from: Micros;
}

export const initialPlaybackState: PlaybackState = {
  clock: 0,
  playing: false,
  pace: { kind: 'follow' },
  handPace: 1,
  speed: 0,
  tooSlow: false,
  interests: ['role', 'vote', 'refusal', 'commit', 'client', 'fault', 'violation'],
  search: null,
};

/** What moves at 60 Hz is not in the state: the clock writes it with every frame, the animation loop alone reads it. */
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
  toldSpeed: number;
};

export const createLiveState = (): WritableLiveState => ({
  playhead: 0,
  playing: false,
  speed: 0,
  toldSpeed: 0,
  messages: [],
  timers: new Float64Array(0),
});
