import { type PointerEvent, useEffect, useRef, type RefObject, type MouseEvent } from 'react';
import { actions, useStore } from '../../store/index.ts';

const FOLLOW_NEWEST_ENTRIES = 0;

/** Scrolls so that index `end` is in the last column. At the end of the longest log, the view follows new entries. */
export function scrollLogsTo(end: number, columns: number): void {
  const { longestLogLength } = useStore.getState().logs;
  const clampedEnd = Math.max(Math.min(columns, longestLogLength), end);
  actions.setLastVisibleLogIndex(clampedEnd >= longestLogLength ? FOLLOW_NEWEST_ENTRIES : clampedEnd);
}

/** Scrolls the logs horizontally with the wheel or by dragging. Returns the pointer handlers for the view. */
export function useLogScroll(view: RefObject<HTMLElement | null>, columnPitch: number, columns: number) {
  const drag = useRef({ startX: 0, end: 0, active: false, moved: false });

  useEffect(() => {
    const element = view.current;
    if (!element) return;
    let unusedPixels = 0;
    // The listener isn't passive, so that it can stop a horizontal swipe from triggering the browser's Back.
    const onWheel = (event: WheelEvent) => {
      const { last, longestLogLength } = useStore.getState().logs;
      const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.shiftKey ? event.deltaY : 0;
      if (delta === 0 || longestLogLength <= columns) return;
      event.preventDefault();
      unusedPixels += delta;
      const columnCount = Math.trunc(unusedPixels / columnPitch);
      if (columnCount === 0) return;
      unusedPixels -= columnCount * columnPitch;
      scrollLogsTo(last + columnCount, columns);
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [view, columnPitch, columns]);

  const release = () => {
    drag.current.active = false;
  };
  return {
    onPointerDown(event: PointerEvent) {
      if (event.button === 0)
        drag.current = { startX: event.clientX, end: useStore.getState().logs.last, active: true, moved: false };
    },
    onPointerMove(event: PointerEvent) {
      const { startX, end, active, moved } = drag.current;
      if (!active) return;
      const columnCount = Math.round((event.clientX - startX) / columnPitch);
      if (columnCount === 0 && !moved) return;
      if (!moved) event.currentTarget.setPointerCapture(event.pointerId);
      drag.current.moved = true;
      scrollLogsTo(end - columnCount, columns);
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
