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
  /** Steps of zoom away from what fits the speed. */
  readonly zoom: number;
  /** The reader has slid the window away from the present. */
  readonly away: boolean;
  /** Grows when the window is moved by hand; movers and tiles listen. */
  readonly moves: number;
}
export const useTimelineViewport = create<TimelineViewport>()(() => ({ zoom: 0, away: false, moves: 0 }));
export const selectZoom = ({ zoom }: TimelineViewport) => zoom;
export const selectAway = ({ away }: TimelineViewport) => away;

/** Moves at 60 Hz: never in a state. */
let origin: Micros = 0;

/** The present, and how far the run is known. */
export function getTimelineRunExtent(): RunExtent {
  const { events, end } = useStore.getState();
  const now = live.playhead;
  return { now, end: events >= end.events ? now : Math.max(now, end.now) };
}

/** The time at the usual place of the now-line. Every mover may ask in every frame. */
export function getTimelineOrigin(time: TimelineScale): Micros {
  const reach = getTimelineRunExtent();
  if (useTimelineViewport.getState().away) {
    origin = Math.min(origin, reach.end);
    // The present has come into the window: it need not be fetched.
    if (isAtHome(reach.now, time)) useTimelineViewport.setState({ away: false });
  } else origin = followedOrigin(origin, reach, time);
  return origin;
}

const isAtHome = (now: Micros, time: TimelineScale): boolean => {
  const x = xOfTime(now, origin, time);
  return x >= 0 && x <= time.nowX + 0.5;
};

function moved(time: TimelineScale, zoom: number): void {
  useTimelineViewport.setState(({ moves }) => ({ zoom, away: !isAtHome(live.playhead, time), moves: moves + 1 }));
}

export function panTimeline(pixels: number, time: TimelineScale): void {
  origin = panOrigin(origin, pixels / time.scale, timelineLimits(getTimelineRunExtent().end, time));
  moved(time, useTimelineViewport.getState().zoom);
}

/** To another scale, about x; while the present is followed, about the present. */
export function zoomTimeline(zoom: number, x: number, from: TimelineScale, to: TimelineScale): void {
  const nowX = xOfTime(live.playhead, origin, from);
  const follows = !useTimelineViewport.getState().away && nowX >= from.nowX - 0.5;
  origin = zoomOrigin(origin, follows ? from.nowX : x, from, to, timelineLimits(getTimelineRunExtent().end, to));
  moved(to, zoom);
}

/** The window goes where the present is. */
export function followPlayhead(): void {
  useTimelineViewport.setState(({ moves }) => ({ away: false, moves: moves + 1 }));
}

/** What a pointer means at x pixels from the left edge of the plot, within what is known. */
export function getTimeAtX(x: number, time: TimelineScale): Micros {
  return Math.max(0, Math.min(getTimelineRunExtent().end, timeAt(x, origin, time)));
}

/** x = 0 of the plot lies here. */
export const getLeftEdgeTime = (time: TimelineScale): Micros => leftEdge(origin, time);
