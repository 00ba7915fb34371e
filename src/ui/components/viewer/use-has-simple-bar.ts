import { type RefObject, useLayoutEffect, useState } from 'react';

const MIN_WIDTH_FOR_FULL_BAR = 800;

/** Whether the viewer is too narrow for the full bar. Until it is measured, as in a built slide, it fills the window. */
export function useHasSimpleBar(viewer: RefObject<HTMLElement | null>): boolean {
  const [isNarrow, setNarrow] = useState(() => window.innerWidth < MIN_WIDTH_FOR_FULL_BAR);
  useLayoutEffect(() => {
    const element = viewer.current!;
    // A hidden viewer has no width.
    const measure = (): void =>
      void (element.clientWidth > 0 && setNarrow(element.clientWidth < MIN_WIDTH_FOR_FULL_BAR));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [viewer]);
  return isNarrow;
}
