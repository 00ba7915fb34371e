/**
 * The space-time diagram's visible time range, and whether it collapses heartbeats. It changes with every pointer move, so it
 * has its own zustand store, which doesn't wake the main store's subscribers.
 */
import { create } from 'zustand';
import type { Micros } from '../../../sim/state/types.ts';
import { type DiagramWindow, fitWindow, panWindow, windowRange, zoomWindow } from '../../geometry/spacetime/window.ts';
import { live, useStore } from '../index.ts';

interface DiagramViewport {
  /** null: it follows the present. */
  readonly window: DiagramWindow | null;
  /** Width while it follows; null: as the speed wants it. */
  readonly span: Micros | null;
  readonly collapsed: boolean;
}

/** About three flights of a message, which is what one reads at a time. */
const USUAL_SPAN = 50_000;

/** Times the length of the run; a run that has just begun counts as this long. */
const WIDEST = 1.6;
const MOST_EMPTY = 200_000;

export const useDiagramViewport = create<DiagramViewport>()(() => ({ window: null, span: null, collapsed: false }));
let automaticSpan = USUAL_SPAN;

/** The span while nobody has chosen one. */
export const setAutomaticSpan = (span: Micros): void => {
  automaticSpan = span;
};

/** What is seen at this instant. */
export function visibleWindow(): DiagramWindow {
  const { window, span } = useDiagramViewport.getState();
  return window ?? { origin: live.playhead, span: span ?? automaticSpan };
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
  const window = visibleWindow();
  const { from, to } = windowRange(window);
  const margin = window.span * 0.1;
  if (at < from + margin) panBy(at - margin - from);
  else if (at > to - margin) panBy(at + margin - to);
}

export const toggleHeartbeatsCollapsed = (): void =>
  useDiagramViewport.setState(({ collapsed }) => ({ collapsed: !collapsed }));
