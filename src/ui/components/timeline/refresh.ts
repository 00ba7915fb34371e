/** Asking for history again and again while it grows: never two questions at once, and not more often than the pace allows. */
import { useEffect, useState } from 'react';
import { actions, type TimelineData, useStore } from '../../store/index.ts';

/** Wall milliseconds between two questions about what is drawn: often while each event can be followed, seldom when they race. */
export const refreshIntervalAt = (speed: number): number => (speed > 0.5 ? 260 : 120);
/** Between two looks at the whole run: it changes little. */
const WHOLE_RUN_PACE = 700;

/**
 * Asks at once and after each change, until it is stopped by what it returns. `ask` is told whether it has been stopped
 * meanwhile, and may fail: the worker is gone or the run is another one, and the next change asks anew. `pace`: wall
 * milliseconds from one question to the next. `listen` subscribes to the changes and returns how to leave them.
 */
export function keepRefreshing(
  ask: (stopped: () => boolean) => Promise<void>,
  pace: () => number,
  listen: (onChange: () => void) => readonly (() => void)[],
): () => void {
  let over = false;
  let busy = false;
  let again = false;
  let timer = 0;
  let askedAt = -Infinity;

  const run = async () => {
    timer = 0;
    busy = true;
    again = false;
    askedAt = performance.now();
    await ask(() => over).catch(() => undefined);
    busy = false;
    if (again && !over) schedule();
  };
  // What changes while a question is under way is asked for after it.
  const schedule = () => {
    if (busy) again = true;
    if (busy || timer !== 0) return;
    timer = window.setTimeout(() => void run(), Math.max(0, askedAt + pace() - performance.now()));
  };
  schedule();
  const leave = listen(schedule);
  return () => {
    over = true;
    window.clearTimeout(timer);
    leave.forEach((one) => one());
  };
}

/** The timeline of all that is known, with its messages while they are few; null until it is there. */
export function useWholeRunTimeline(mostStrokes = 0): TimelineData | null {
  const epoch = useStore((state) => state.epoch);
  const [timeline, setTimeline] = useState<TimelineData | null>(null);
  useEffect(() => {
    const ask = async (stopped: () => boolean) => {
      const { end } = useStore.getState();
      const answer = await actions.fetchTimeline(0, Math.max(1, end.now), mostStrokes);
      if (!stopped() && answer.tracks.length > 0) setTimeline(answer);
    };
    const listen = (onChange: () => void) => [
      useStore.subscribe(({ end }, before) => end.events !== before.end.events && onChange()),
    ];
    return keepRefreshing(ask, () => WHOLE_RUN_PACE, listen);
  }, [epoch, mostStrokes]);
  return timeline;
}
