/** How the reader looks at the diagram: which time, how wide, with or without heartbeats. It lasts as long as the page. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { fitWindow, windowFollowing, panWindow, type TimeWindow, zoomWindow } from '../../geometry/spacetime/window.ts';
import type { Micros } from '../../../sim/state/types.ts';
import { live, useStore } from '../../store/index.ts';

interface Look {
  /** null: it follows the present. */
  readonly window: TimeWindow | null;
  /** Width while it follows; null: as the speed wants it. */
  readonly span: Micros | null;
  readonly collapsed: boolean;
}

/** About three flights of a message, which is what one reads at a time. */
const USUAL_SPAN = 50_000;

/** Times the length of the run; a run that has just begun counts as this long. */
const WIDEST = 1.6;
const MOST_EMPTY = 200_000;

export const useDiagramViewport = create<Look>()(() => ({ window: null, span: null, collapsed: false }));
let automaticSpan = USUAL_SPAN;

/** The span while nobody has chosen one. */
export const setAutomaticSpan = (span: Micros): void => {
  automaticSpan = span;
};

/** What is seen at this instant. */
export function visibleWindow(): TimeWindow {
  const { window, span } = useDiagramViewport.getState();
  return window ?? windowFollowing(live.playhead, span ?? automaticSpan);
}

export const panBy = (by: Micros): void => useDiagramViewport.setState({ window: panWindow(visibleWindow(), by) });

/** Zooms about a time; while the window follows the present it goes on doing so. */
export function zoomBy(factor: number, at: Micros = live.playhead): void {
  const { window } = useDiagramViewport.getState();
  const seen = visibleWindow();
  // Wider than the run there is nothing to see.
  const most = Math.max(seen.span, WIDEST * Math.max(MOST_EMPTY, useStore.getState().end.now));
  const next = zoomWindow(seen, at, Math.min(factor, most / seen.span));
  useDiagramViewport.setState(window === null ? { span: next.span } : { window: next, span: next.span });
}

export function fitTo(from: Micros, to: Micros): void {
  const window = fitWindow(from, to);
  useDiagramViewport.setState({ window, span: window.span });
}

/** Stays where it is although the present moves. */
export const holdWindow = (): void => useDiagramViewport.setState({ window: visibleWindow() });
export const followNow = (): void => useDiagramViewport.setState({ window: null });

/** Brings a time into view with as little movement as can be. */
export function bringIntoView(at: Micros): void {
  const { from, span } = visibleWindow();
  const margin = span * 0.1;
  if (at < from + margin) panBy(at - margin - from);
  else if (at > from + span - margin) panBy(at + margin - from - span);
}

export const toggleHeartbeatsCollapsed = (): void =>
  useDiagramViewport.setState(({ collapsed }) => ({ collapsed: !collapsed }));

/** Play goes on with the present in view; a step or a jump out of view takes the window along. */
export function useFollowPlayhead(): void {
  useEffect(
    () =>
      useStore.subscribe((state, before) => {
        if (state.playing && !before.playing) followNow();
        const { window } = useDiagramViewport.getState();
        if (window === null || state.playing || state.clock === before.clock) return;
        const { clock } = state;
        if (clock < window.from || clock > window.from + window.span)
          useDiagramViewport.setState({ window: windowFollowing(clock, window.span) });
      }),
    [],
  );
}
