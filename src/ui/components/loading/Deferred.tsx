import { type ReactNode, useEffect, useState } from 'react';

/**
 * Renders its children one task after it mounts, so that they don't delay the first paint. This doesn't use
 * `useDeferredValue`, which waits until React is idle. On a slow computer, React is never idle while a run plays.
 */
export function Deferred({ children }: { readonly children: ReactNode }): ReactNode {
  const [isDue, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setDue, 0, true);
    return () => clearTimeout(timer);
  }, []);
  return isDue && children;
}
