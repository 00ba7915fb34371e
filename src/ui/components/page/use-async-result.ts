import { useCallback, useEffect, useState } from 'react';

/**
 * Calls `load` and returns its result, along with a function that retries. The result is undefined while loading, and
 * null if loading failed. The identity of `load` must be stable.
 */
export function useAsyncResult<Result>(
  load: () => Promise<Result>,
): readonly [result: Result | null | undefined, retry: () => void] {
  const [result, setResult] = useState<Result | null | undefined>(undefined);
  const retry = useCallback(() => {
    load().then(setResult, () => setResult(null));
  }, [load]);
  useEffect(retry, [retry]);
  return [result, retry];
}
