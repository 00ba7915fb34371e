import { type RefObject, useEffect, useState } from 'react';

/** Whether a scrolling element's only child goes on below what is visible. */
export function useHasMoreBelow(scroller: RefObject<HTMLElement | null>): boolean {
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => {
    const element = scroller.current!;
    const content = element.firstElementChild!;
    function update(): void {
      // The bottom padding may be out of view without hiding anything. The position can have a fraction.
      const spare = Math.max(1, Number.parseFloat(getComputedStyle(content).paddingBottom) || 0);
      setHasMore(element.scrollHeight - element.clientHeight - element.scrollTop > spare);
    }
    const observer = new ResizeObserver(update);
    for (const each of [element, content]) observer.observe(each);
    element.addEventListener('scroll', update);
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', update);
    };
  }, [scroller]);
  return hasMore;
}
