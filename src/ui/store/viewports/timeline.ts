/**
 * The timeline's scroll position and zoom, shared with the branch rows above it and the overview below it. It changes with
 * every pointer move, so it has its own zustand store, which doesn't wake the main store's subscribers.
 */
import { create } from 'zustand';
import type { Micros } from '../../../sim/state/types.ts';
import { leftEdge, panOrigin, timeAt, xOfTime, zoomOrigin } from '../../geometry/time-axis/scale.ts';
import {
  followedOrigin,
  type RunExtent,
  timelineLimits,
  type TimelineScale,
} from '../../geometry/timeline/viewport.ts';
import { live, useStore } from '../index.ts';

interface TimelineViewport {
  /** The number of zoom steps from the default scale for the current speed. */
  readonly zoom: number;
  /** Whether the user has scrolled the timeline away from the playhead. */
  readonly isScrolledAway: boolean;
  /** Increases when the user pans or zooms, so that subscribers can redraw. */
  readonly moves: number;
}
export const useTimelineViewport = create<TimelineViewport>()(() => ({ zoom: 0, isScrolledAway: false, moves: 0 }));
export const selectZoom = ({ zoom }: TimelineViewport) => zoom;
export const selectIsScrolledAway = ({ isScrolledAway: away }: TimelineViewport) => away;

/** This changes on every animation frame, so it is kept out of the store. */
let origin: Micros = 0;

/** Returns the playhead's time and the end of the recorded run. */
export function getTimelineRunExtent(): RunExtent {
  const { events, end } = useStore.getState();
  const now = live.playhead;
  return { now, end: events >= end.events ? now : Math.max(now, end.now) };
}

/** Returns the time at the playhead's default x position. It is safe to call several times per animation frame. */
export function getTimelineOrigin(time: TimelineScale): Micros {
  const extent = getTimelineRunExtent();
  if (useTimelineViewport.getState().isScrolledAway) {
    origin = Math.min(origin, extent.end);
    // The playhead has come back into view, so follow it again.
    if (isPlayheadInView(extent.now, time)) useTimelineViewport.setState({ isScrolledAway: false });
  } else origin = followedOrigin(origin, extent, time);
  return origin;
}

const isPlayheadInView = (now: Micros, time: TimelineScale): boolean => {
  const x = xOfTime(now, origin, time);
  return x >= 0 && x <= time.nowX + 0.5;
};

function recordMove(time: TimelineScale, zoom: number): void {
  useTimelineViewport.setState(({ moves }) => ({
    zoom,
    isScrolledAway: !isPlayheadInView(live.playhead, time),
    moves: moves + 1,
  }));
}

export function panTimeline(pixels: number, time: TimelineScale): void {
  origin = panOrigin(origin, pixels / time.scale, timelineLimits(getTimelineRunExtent().end, time));
  recordMove(time, useTimelineViewport.getState().zoom);
}

/** Zooms around `x`, or around the playhead while the timeline is following it. */
export function zoomTimeline(zoom: number, x: number, from: TimelineScale, to: TimelineScale): void {
  const nowX = xOfTime(live.playhead, origin, from);
  const follows = !useTimelineViewport.getState().isScrolledAway && nowX >= from.nowX - 0.5;
  origin = zoomOrigin(origin, follows ? from.nowX : x, from, to, timelineLimits(getTimelineRunExtent().end, to));
  recordMove(to, zoom);
}

/** Scrolls back to the playhead and follows it. */
export function followPlayhead(): void {
  useTimelineViewport.setState(({ moves }) => ({ isScrolledAway: false, moves: moves + 1 }));
}

/** Returns the time at `x` pixels from the left edge of the plot, clamped to the recorded run. */
export function getTimeAtX(x: number, time: TimelineScale): Micros {
  return Math.max(0, Math.min(getTimelineRunExtent().end, timeAt(x, origin, time)));
}

export const getLeftEdgeTime = (time: TimelineScale): Micros => leftEdge(origin, time);
