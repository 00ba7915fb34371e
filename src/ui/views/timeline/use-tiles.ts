import { useEffect, useMemo, useRef, useState } from 'react';
import { timelineTiling, type TimelineScale } from '../../geometry/timeline/viewport.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, type State, type TimelineMessage, type TimelineData, useStore } from '../../store/index.ts';
import { keepRefreshing, refreshIntervalAt } from '../../components/timeline/refresh.ts';
import { getTimelineOrigin, useTimelineViewport } from '../../store/viewports/timeline.ts';
import { areSameTiles, drawableTiles, type TimelineTile, TileCache } from '../../components/timeline/tiles.ts';

/** Of a manual clock, in microseconds. */
const STEP = 1000;
/** A tile with more messages than this is drawn without them. */
const MOST_STROKES = 1000;

const isSameMoment = (a: State, b: State) => a.events === b.events && a.clock === b.clock && a.end === b.end;

/** The tiles of the window, fresh a few times a second. */
export function useTiles(time: TimelineScale): readonly TimelineTile[] {
  const epoch = useStore((state) => state.epoch);
  const [tiles, setTiles] = useState<readonly TimelineTile[]>([]);
  const shown = useRef<readonly TimelineTile[]>([]);

  useEffect(() => {
    const cache = new TileCache(fetchTile);
    const show = () => {
      const next = cache.tiles(timelineTiling(getTimelineOrigin(time), time));
      if (areSameTiles(next, shown.current)) return;
      shown.current = next;
      setTiles(next);
    };
    const ask = async (stopped: () => boolean) => {
      const { clock, end } = useStore.getState();
      const origin = getTimelineOrigin(time);
      // A frame may be ahead of what is drawn: its tile is wanted before the picture comes to it.
      const wanted = useTimelineViewport.getState().away ? origin : Math.max(origin, clock);
      await cache.refresh(timelineTiling(wanted, time), end.now, stopped);
      if (!stopped()) show();
    };
    const pace = () => refreshIntervalAt(useStore.getState().speed);
    return keepRefreshing(ask, pace, (onChange) => {
      const changed = () => {
        show();
        onChange();
      };
      return [
        useStore.subscribe((state, before) => !isSameMoment(state, before) && changed()),
        useTimelineViewport.subscribe(changed),
      ];
    });
  }, [time, epoch]);

  return useMemo(() => drawableTiles(tiles, time.tile), [tiles, time]);
}

/** On a manual clock a message may arrive with the next choice, whenever that is: a millisecond from the end. */
async function fetchTile(from: Micros, to: Micros): Promise<TimelineData> {
  const timeline = await actions.fetchTimeline(from, to, MOST_STROKES);
  const { manual, end } = useStore.getState();
  if (!manual) return timeline;
  const endAt = end.now + STEP;
  const waits = (stroke: TimelineMessage) => stroke.end === 'flying' && !Number.isFinite(stroke.endAt);
  return { ...timeline, messages: timeline.messages.map((stroke) => (waits(stroke) ? { ...stroke, endAt } : stroke)) };
}
