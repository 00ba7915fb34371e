/** Checks how far playback has advanced in a run. */
import type { Moment } from '#history/record/moment.ts';
import type { Micros } from '#sim/state/types.ts';
import type { RunState } from './state.ts';

/** Whether the run, with `events` events so far and at the time `now`, is at or past `moment`. */
export const hasReached = (moment: Moment | null | undefined, events: number, now: Micros): boolean =>
  moment != null && events >= moment.events && now >= moment.now;

/** Whether the run has reached the moment past which a lesson allows no playback. */
export const isAtPlaybackLimit = ({ playbackLimit, eventCount, currentTime }: RunState): boolean =>
  hasReached(playbackLimit, eventCount, currentTime);

/** Whether the clock is manual and every recorded event has been played, so that nothing more happens by itself. */
export function isManualClockIdle({ isManualClock, eventCount, recordedEnd, run, currentTime }: RunState): boolean {
  return isManualClock && eventCount >= recordedEnd.events && (run?.commands.at(-1)?.at ?? 0) <= currentTime;
}
