import { startTransition, useEffect, useState } from 'react';

/**
 * Returns the previous value until the browser has painted the rest of an update. `useDeferredValue` waits only for
 * React, so its render can still delay that paint.
 */
export function useValueAfterPaint<T>(value: T): T {
  const [shown, setShown] = useState(value);
  useEffect(() => {
    const frame = requestAnimationFrame(() => startTransition(() => setShown(value)));
    return () => cancelAnimationFrame(frame);
  }, [value]);
  return shown;
}
