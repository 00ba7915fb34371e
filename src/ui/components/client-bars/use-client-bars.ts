import { useEffect, useState } from 'react';
import type { OperationBar } from '../../../history/client-verdict.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, type State, useStore } from '../../store/index.ts';
import { keepRefreshing, refreshIntervalAt } from '../timeline/refresh.ts';
import { useTimelineViewport } from '../../store/viewports/timeline.ts';

interface Seen {
  /** Null: too many to draw. */
  readonly bars: readonly OperationBar[] | null;
  /** The left edge of the window, and the present, when they came. */
  readonly base: Micros;
  readonly now: Micros;
  readonly playing: boolean;
}

const NOTHING: Seen = { bars: [], base: 0, now: 0, playing: false };
const isSameMoment = (a: State, b: State): boolean =>
  a.events === b.events && a.clock === b.clock && a.epoch === b.epoch && a.playing === b.playing;

function pace(): number {
  const { playing, speed } = useStore.getState();
  return playing ? refreshIntervalAt(speed) : 0;
}

/** The bars in the window that begins at `left()` and is `span` wide, fresh a few times a second. */
export function useClientBars(clients: readonly number[], left: () => Micros, span: Micros): Seen {
  const [seen, setSeen] = useState(NOTHING);
  useEffect(() => {
    const ask = async (stopped: () => boolean): Promise<void> => {
      const base = left();
      const answer = await actions.fetchOperationBars({ from: base, to: base + span }, clients);
      const { clock: now, playing } = useStore.getState();
      if (answer !== null && !stopped()) setSeen({ bars: answer.bars, base, now, playing });
    };
    return keepRefreshing(ask, pace, (onChange) => [
      useStore.subscribe((state, before) => !isSameMoment(state, before) && onChange()),
      useTimelineViewport.subscribe(onChange),
    ]);
  }, [clients, left, span]);
  return seen;
}
