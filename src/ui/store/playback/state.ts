/** The playback speed and the search through time that is in progress. */
import type { Micros } from '../../../sim/state/types.ts';

export interface PlaybackState {
  readonly speedMode: SpeedMode;
  /** Of `MANUAL_SPEEDS`, where the clock is manual. */
  readonly manualSpeed: number;
  readonly tooSlow: boolean;
  readonly interests: readonly KeyEventKind[];
  readonly search: TimeSearch | null;
}

export type SpeedMode = { readonly kind: 'auto' } | { readonly kind: 'fixed'; readonly speed: number };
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
  speedMode: { kind: 'auto' },
  manualSpeed: 1,
  tooSlow: false,
  interests: ['role', 'vote', 'refusal', 'commit', 'client', 'fault', 'violation'],
  search: null,
};
