import { useEffect, useMemo, useRef, useState } from 'react';
import { timelineTiling, type TimelineScale } from '../../geometry/timeline/viewport.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { actions, type State, type TimelineMessage, type TimelineData, useStore } from '../../store/index.ts';
import { keepRefreshing, refreshIntervalAt } from '../../components/timeline/refresh.ts';
import { getTimelineOrigin, useTimelineViewport } from '../../store/viewports/timeline.ts';
import { areSameTiles, drawableTiles, type TimelineTile, TileCache } from '../../components/timeline/tiles.ts';

/** Each step of the manual clock takes this many microseconds. */
const MANUAL_STEP = 1000;
/** A tile with more messages than this is drawn without them. */
const MAX_STROKES = 1000;

const isSameMoment = (a: State, b: State) => a.events === b.events && a.clock === b.clock && a.end === b.end;

/** Returns the tiles for the viewport, and refreshes them a few times a second. */
export function useTiles(time: TimelineScale): readonly TimelineTile[] {
  // The epoch changes whenever another run or branch is shown, which invalidates the cached tiles.
  const epoch = useStore((state) => state.epoch);
  const [tiles, setTiles] = useState<readonly TimelineTile[]>([]);
  const shownTiles = useRef<readonly TimelineTile[]>([]);

  useEffect(() => {
    const cache = new TileCache(fetchTile);
    const show = () => {
      const newTiles = cache.tiles(timelineTiling(getTimelineOrigin(time), time));
      if (areSameTiles(newTiles, shownTiles.current)) return;
      shownTiles.current = newTiles;
      setTiles(newTiles);
    };
    const refresh = async (isStopped: () => boolean) => {
      const { clock, end } = useStore.getState();
      const origin = getTimelineOrigin(time);
      // The store's clock may be ahead of the animation, so fetch the tile before the playhead reaches it.
      const target = useTimelineViewport.getState().isScrolledAway ? origin : Math.max(origin, clock);
      await cache.refresh(timelineTiling(target, time), end.now, isStopped);
      if (!isStopped()) show();
    };
    const getInterval = () => refreshIntervalAt(useStore.getState().speed);
    return keepRefreshing(refresh, getInterval, (onChange) => {
      const handleChange = () => {
        show();
        onChange();
      };
      return [
        useStore.subscribe((state, previousState) => !isSameMoment(state, previousState) && handleChange()),
        useTimelineViewport.subscribe(handleChange),
      ];
    });
  }, [time, epoch]);

  return useMemo(() => drawableTiles(tiles, time.tile), [tiles, time]);
}

/** Under the manual clock, a message has no arrival time, so it is drawn as arriving in the next step. */
async function fetchTile(from: Micros, to: Micros): Promise<TimelineData> {
  const timeline = await actions.fetchTimeline(from, to, MAX_STROKES);
  const { manual, end } = useStore.getState();
  if (!manual) return timeline;
  const endAt = end.now + MANUAL_STEP;
  const isHeld = (stroke: TimelineMessage) => stroke.end === 'flying' && !Number.isFinite(stroke.endAt);
  return { ...timeline, messages: timeline.messages.map((stroke) => (isHeld(stroke) ? { ...stroke, endAt } : stroke)) };
}
