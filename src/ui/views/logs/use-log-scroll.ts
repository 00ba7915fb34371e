import { type PointerEvent, useEffect, useRef, type RefObject, type MouseEvent } from 'react';
import { actions, useStore } from '../../store/index.ts';

const FOLLOW_NEWEST_ENTRIES = 0;
const PRIMARY_BUTTON = 0;

/** Scrolls so that index `end` is in the last column. At the end of the longest log, the view follows new entries. */
export function scrollLogsTo(end: number, visibleColumnCount: number): void {
  const { longestLogLength } = useStore.getState().logs;
  const clampedEnd = Math.max(Math.min(visibleColumnCount, longestLogLength), end);
  actions.setLastVisibleLogIndex(clampedEnd >= longestLogLength ? FOLLOW_NEWEST_ENTRIES : clampedEnd);
}

/** Scrolls the logs horizontally with the wheel or by dragging. Returns the pointer handlers for the view. */
export function useLogScroll(view: RefObject<HTMLElement | null>, columnPitch: number, visibleColumnCount: number) {
  const drag = useRef({ startX: 0, lastIndexAtStart: 0, active: false, moved: false });

  useEffect(() => {
    const element = view.current;
    if (!element) return;
    let unusedPixels = 0;
    // The listener isn't passive, so that it can stop a horizontal swipe from triggering the browser's Back.
    const onWheel = (event: WheelEvent) => {
      const { last: lastVisibleIndex, longestLogLength } = useStore.getState().logs;
      const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.shiftKey ? event.deltaY : 0;
      if (delta === 0 || longestLogLength <= visibleColumnCount) return;
      event.preventDefault();
      unusedPixels += delta;
      const scrolledColumns = Math.trunc(unusedPixels / columnPitch);
      if (scrolledColumns === 0) return;
      unusedPixels -= scrolledColumns * columnPitch;
      scrollLogsTo(lastVisibleIndex + scrolledColumns, visibleColumnCount);
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [view, columnPitch, visibleColumnCount]);

  const release = () => {
    drag.current.active = false;
  };
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button === PRIMARY_BUTTON)
        drag.current = {
          startX: event.clientX,
          lastIndexAtStart: useStore.getState().logs.last,
          active: true,
          moved: false,
        };
    },
    onPointerMove(event: PointerEvent) {
      const { startX, lastIndexAtStart, active, moved } = drag.current;
      if (!active) return;
      const scrolledColumns = Math.round((event.clientX - startX) / columnPitch);
      if (scrolledColumns === 0 && !moved) return;
      if (!moved) event.currentTarget.setPointerCapture(event.pointerId);
      drag.current.moved = true;
      scrollLogsTo(lastIndexAtStart - scrolledColumns, visibleColumnCount);
    },
    onPointerUp: release,
    onPointerCancel: release,
    /** Stops the click at the end of a drag from selecting a cell. */
    onClickCapture(event: MouseEvent) {
      if (drag.current.moved) event.stopPropagation();
      drag.current.moved = false;
    },
  };
}
