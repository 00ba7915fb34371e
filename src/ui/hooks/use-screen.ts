import { useSyncExternalStore } from 'react';
import { screenClassOf, type ScreenClass, availableTimelineHeight } from '../geometry/row-layout.ts';
import { type State, useStore } from '../store/index.ts';

/**
 * Subscribes to a value that is derived from the window size. The component renders only when the value changes, not on
 * every resize.
 */
export const useWindowValue = <T extends string | number | boolean>(read: () => T, serverValue: T): T =>
  useSyncExternalStore(subscribe, read, () => serverValue);

function subscribe(onChange: () => void): () => void {
  window.addEventListener('resize', onChange);
  return () => window.removeEventListener('resize', onChange);
}

const isNarrow = (): boolean => window.innerWidth < 600;

const selectIsTimelineExpanded = (state: State): boolean => state.isTimelineExpanded;

/** Whether the timeline is collapsed to a strip that the user can expand. The size class 'low' is a small laptop. */
export const isTimelineCollapsed = (): boolean =>
  !useStore.getState().presenting &&
  screenClassOf(window.innerWidth, window.innerHeight, selectIsTimelineExpanded(useStore.getState())) === 'low';
/** Whether the user has expanded the timeline on a small laptop, and can therefore collapse it again. */
export const useCanCollapseTimeline = (): boolean => {
  const isExpanded = useStore(selectIsTimelineExpanded);
  return useWindowValue(() => isExpanded && screenClassOf(window.innerWidth, window.innerHeight) === 'low', false);
};

/** Returns the window's size class, ignoring presentation mode. */
export function useBreakpoint(): ScreenClass {
  const isExpanded = useStore(selectIsTimelineExpanded);
  return useWindowValue(() => screenClassOf(window.innerWidth, window.innerHeight, isExpanded), 'desktop');
}

/** Returns the height that is available for the timeline and the logs, in pixels. */
export const useTimelineHeight = (): number =>
  useWindowValue(() => availableTimelineHeight(window.innerHeight), Infinity);

/** Whether the window is so narrow that a page shows either its cards or the selected card's details, but not both. */
export const useIsNarrowWindow = (): boolean => useWindowValue(isNarrow, false);

/** Returns the window's size class, or 'presentation' while presenting. */
export function useScreenClass(): ScreenClass {
  const screen = useBreakpoint();
  return useStore((state) => state.presenting) ? 'presentation' : screen;
}

/**
 * Returns where the logs go if they can't be next to the timeline: on their own page on a small screen, or at the
 * bottom of the side panel on a small laptop. Otherwise returns null.
 */
export function useLogsPlacement(): 'ownPage' | 'panelFooter' | null {
  const screen = useScreenClass();
  const isNarrowWindow = useIsNarrowWindow();
  if (screen === 'presentation') return null;
  return screen === 'low' ? 'panelFooter' : isNarrowWindow || /tablet|short/.test(screen) ? 'ownPage' : null;
}
