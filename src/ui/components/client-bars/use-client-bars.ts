import { useEffect, useState } from 'react';
import type { OperationBar } from '../../../history/client-verdict.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { keepRefreshing, refreshIntervalAt } from '../timeline/refresh.ts';
import { useTimelineViewport } from '../../store/viewports/timeline.ts';

interface FetchedBars {
  /** Null if there are too many operations to draw. */
  readonly bars: readonly OperationBar[] | null;
  /** The time at the window's left edge when the bars were fetched. `now` and `playing` date from the same fetch. */
  readonly base: Micros;
  readonly now: Micros;
  readonly playing: boolean;
}

const NO_BARS: FetchedBars = { bars: [], base: 0, now: 0, playing: false };
/** `events` counts the events so far, and `epoch` changes whenever another run or branch is shown. */
const isSameMoment = (a: State, b: State): boolean =>
  a.events === b.events && a.clock === b.clock && a.epoch === b.epoch && a.playing === b.playing;

function refreshInterval(): number {
  const { playing, speed } = useStore.getState();
  return playing ? refreshIntervalAt(speed) : 0;
}

/**
 * Returns the bars in the time window that starts at `left()` and lasts `span`. They are refreshed a few times per
 * second.
 */
export function useClientBars(clients: readonly number[], left: () => Micros, span: Micros): FetchedBars {
  const [fetchedBars, setFetchedBars] = useState(NO_BARS);
  useEffect(() => {
    const refresh = async (isStopped: () => boolean): Promise<void> => {
      const windowStart = left();
      const reply = await actions.fetchOperationBars({ from: windowStart, to: windowStart + span }, clients);
      const { clock: now, playing } = useStore.getState();
      if (reply !== null && !isStopped()) setFetchedBars({ bars: reply.bars, base: windowStart, now, playing });
    };
    return keepRefreshing(refresh, refreshInterval, (onChange) => [
      useStore.subscribe((state, previousState) => !isSameMoment(state, previousState) && onChange()),
      useTimelineViewport.subscribe(onChange),
    ]);
  }, [clients, left, span]);
  return fetchedBars;
}
