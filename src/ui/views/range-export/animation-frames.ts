/** Chooses the frames of an animation. It stops at each key event, and hurries through the time between them. */
import { notableHeadlineOf } from '../../../narration/events/notable-headline.ts';
import type { EventSequence } from '../../../workers/simulation/protocol.ts';
import type { Moment } from '../../store/index.ts';

export interface AnimationFrame {
  readonly moment: Moment;
  /** The frame shows the messages and the changes from this moment on. */
  readonly since: Moment;
  /** Describes the latest key event, or is '' before the first. */
  readonly headline: string;
  /** How long the frame is shown, in milliseconds. */
  readonly duration: number;
}

export const MAX_KEY_EVENTS = 100;
const MAX_FRAMES = 160;
const DURATIONS = { first: 1000, moving: 80, keyEvent: 1200, last: 2500 };

/** Returns null if the range has too many key events. */
export function planAnimation({ start, end, events }: EventSequence): readonly AnimationFrame[] | null {
  const keyFrames = events.flatMap(({ id, at, row }): AnimationFrame[] => {
    const headline = row && notableHeadlineOf(row);
    if (headline === null) return [];
    const since: Moment = { events: id, now: at };
    return [{ moment: { ...since, events: id + 1 }, since, headline, duration: DURATIONS.keyEvent }];
  });
  if (keyFrames.length > MAX_KEY_EVENTS) return null;
  const first: AnimationFrame = { moment: start, since: start, headline: '', duration: DURATIONS.first };
  const last: AnimationFrame = {
    moment: end,
    since: end,
    headline: keyFrames.at(-1)?.headline ?? '',
    duration: DURATIONS.last,
  };
  const stops = [first, ...keyFrames, last];

  // The square root gives a 10 ms message a few frames, without giving a 300 ms timeout hundreds.
  const wishes = stops.slice(1).map(({ moment }, i) => Math.sqrt((moment.now - stops[i]!.moment.now) / 1000));
  const scale = Math.min(1.5, (MAX_FRAMES - stops.length) / wishes.reduce((sum, wish) => sum + wish, 1));
  const momentAt = (now: number): Moment => ({
    events: start.events + events.filter(({ at }) => at <= now).length,
    now,
  });
  return stops.flatMap((stop, i) => {
    const stepCount = Math.floor((wishes[i] ?? 0) * scale);
    const movingFrames = Array.from({ length: Math.max(0, stepCount - 1) }, (_, step) => {
      const gap = stops[i + 1]!.moment.now - stop.moment.now;
      const moment = momentAt(stop.moment.now + Math.floor((gap * (step + 1)) / stepCount));
      return { ...stop, moment, since: moment, duration: DURATIONS.moving };
    });
    return [stop, ...movingFrames];
  });
}
