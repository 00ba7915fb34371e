/** Where the window of the timeline stands: shared by the timeline, the branches above it and the whole run below it. */
import { type RefCallback, useEffect, useLayoutEffect, useState } from 'react';
import { create } from 'zustand';
import {
  followedOrigin,
  pannedOrigin,
  placeOf,
  type RunExtent,
  timeAt,
  zoomedOrigin,
} from '../../geometry/timeline/viewport.ts';
import { MANUAL_WINDOW_STEP, DEFAULT_WINDOW_STEP, type TimeScale, windowStep } from '../../geometry/timeline/window.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { live, type State, useStore } from '../../store/index.ts';
import { onAnimationFrame, wakeAnimationLoop } from '../../kit/animation-loop.ts';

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
export function getTimelineReach(): RunExtent {
  const { events, end } = useStore.getState();
  const now = live.playhead;
  return { now, end: events >= end.events ? now : Math.max(now, end.now) };
}

/** The time at the usual place of the now-line. Every mover may ask in every frame. */
export function getTimelineOrigin(time: TimeScale): Micros {
  const reach = getTimelineReach();
  if (useTimelineViewport.getState().away) {
    origin = Math.min(origin, reach.end);
    // The present has come into the window: it need not be fetched.
    if (isAtHome(reach.now, time)) useTimelineViewport.setState({ away: false });
  } else origin = followedOrigin(origin, reach, time);
  return origin;
}

const isAtHome = (now: Micros, time: TimeScale): boolean => {
  const x = placeOf(now, origin, time);
  return x >= 0 && x <= time.nowX + 0.5;
};

function moved(time: TimeScale, zoom: number): void {
  useTimelineViewport.setState(({ moves }) => ({ zoom, away: !isAtHome(live.playhead, time), moves: moves + 1 }));
}

export function panTimeline(pixels: number, time: TimeScale): void {
  origin = pannedOrigin(origin, pixels, getTimelineReach().end, time);
  moved(time, useTimelineViewport.getState().zoom);
}

/** To another scale, about x; while the present is followed, about the present. */
export function zoomTimeline(zoom: number, x: number, from: TimeScale, to: TimeScale): void {
  const nowX = placeOf(live.playhead, origin, from);
  const follows = !useTimelineViewport.getState().away && nowX >= from.nowX - 0.5;
  origin = pannedOrigin(zoomedOrigin(origin, follows ? from.nowX : x, from, to), 0, getTimelineReach().end, to);
  moved(to, zoom);
}

/** The window goes where the present is. */
export function followPlayhead(): void {
  useTimelineViewport.setState(({ moves }) => ({ away: false, moves: moves + 1 }));
}

/** What a pointer means at x pixels from the left edge of the plot, within what is known. */
export function getTimeAtX(x: number, time: TimeScale): Micros {
  return Math.max(0, Math.min(getTimelineReach().end, timeAt(x, origin, time)));
}

/** x = 0 of the plot lies here. */
export const getLeftEdgeTime = (time: TimeScale): Micros => origin - time.nowX / time.scale;

/** Under Follow the window stays at its closest: what matters there happens slowly. */
const selectSpeed = ({ pace }: State) => (pace.kind === 'follow' ? 0.1 : pace.speed);

/** The step for the speed that is set; it stays where it is while the speed changes little. */
export function useAutomaticStep(): number {
  const speed = useStore(selectSpeed);
  const [step, setStep] = useState<number>(DEFAULT_WINDOW_STEP);
  const manual = useStore((state) => state.manual);
  const wanted = windowStep(speed, step);
  if (wanted !== step) setStep(wanted);
  return manual ? MANUAL_WINDOW_STEP : wanted;
}

/** What of the state moves the picture although nothing plays. */
const MOVES = ['clock', 'playing', 'epoch', 'end'] as const;

/**
 * Moves elements sideways by transforms alone. `places` tells where each stands at this instant, in whole pixels where type
 * shall stay crisp; it is asked in every frame while time goes on, and when time, the run or the window has been moved.
 * Returns a ref for each element.
 */
export function useTranslateX<Name extends string>(
  names: readonly Name[],
  places: () => Readonly<Record<Name, number>>,
): Readonly<Record<Name, RefCallback<HTMLElement>>> {
  const [{ elements, refs }] = useState(() => elementsOf(names));
  useLayoutEffect(() => {
    const shown = new Map<string, number>();
    const move = () => {
      const now = places();
      for (const [name, element] of elements) {
        if (shown.get(name) === now[name]) continue;
        shown.set(name, now[name]);
        element.style.transform = `translateX(${now[name]}px)`;
      }
      return live.playing;
    };
    move();
    return onAnimationFrame(move);
  }, [elements, places]);
  useEffect(
    () => useStore.subscribe((state, before) => MOVES.some((it) => state[it] !== before[it]) && wakeAnimationLoop()),
    [],
  );
  useEffect(() => useTimelineViewport.subscribe(wakeAnimationLoop), []);
  return refs;
}

function elementsOf<Name extends string>(names: readonly Name[]) {
  const elements = new Map<Name, HTMLElement>();
  const refOf = (name: Name) => (element: HTMLElement | null) => void (element && elements.set(name, element));
  const refs = Object.fromEntries(names.map((name) => [name, refOf(name)])) as Record<Name, RefCallback<HTMLElement>>;
  return { elements, refs };
}
