import { useSyncExternalStore } from 'react';
import { screenClassOf, type ScreenClass, availableTimelineHeight } from '../geometry/row-layout.ts';
import { type State, useStore } from '../store/index.ts';

/** Something that follows from the size of the window; it changes rarely, however often the window is dragged. */
export const useWindowValue = <T extends string | number | boolean>(read: () => T, unknown: T): T =>
  useSyncExternalStore(subscribe, read, () => unknown);

function subscribe(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}

const isNarrow = (): boolean => window.innerWidth < 600;

const selectUnfolded = (state: State): boolean => state.timelineUnfolded;

/** True while there are rows that can be unfolded. */
export const isTimelineFolded = (): boolean =>
  !useStore.getState().presenting &&
  screenClassOf(window.innerWidth, window.innerHeight, selectUnfolded(useStore.getState())) === 'low';
/** True where the reader has unfolded rows for which the page is low. */
export const useCanFoldTimeline = (): boolean => {
  const unfolded = useStore(selectUnfolded);
  return useWindowValue(() => unfolded && screenClassOf(window.innerWidth, window.innerHeight) === 'low', false);
};

/** The breakpoint of the window. */
export function useBreakpoint(): ScreenClass {
  const unfolded = useStore(selectUnfolded);
  return useWindowValue(() => screenClassOf(window.innerWidth, window.innerHeight, unfolded), 'desktop');
}

/** Pixels that the cluster leaves to the rows of timeline and logs. */
export const useTimelineHeight = (): number =>
  useWindowValue(() => availableTimelineHeight(window.innerHeight), Infinity);

/** True where there is room for one thing at a time: cards, or the one that is opened. */
export const useNarrow = (): boolean => useWindowValue(isNarrow, false);

/** How large rows are drawn: as the window is, or for the back row of a class. */
export function useScreen(): ScreenClass {
  const screen = useBreakpoint();
  return useStore((state) => state.presenting) ? 'presentation' : screen;
}

/**
 * Where no timeline stands beside the logs: a page of their own in a tablet's sheet, in a low window or on a phone; on a
 * laptop the foot of the side panel.
 */
export function useLogsPlacement(): 'page' | 'foot' | null {
  const screen = useScreen();
  const narrow = useNarrow();
  if (screen === 'presentation') return null;
  return screen === 'low' ? 'foot' : narrow || /tablet|short/.test(screen) ? 'page' : null;
}
