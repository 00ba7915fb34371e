import { useEffect, useState } from 'react';

/** Calls `load` whenever its identity changes. Returns undefined until that call finishes, never an older result. */
export function useLatestResult<Result>(load: () => Promise<Result>): Result | undefined {
  const [loaded, setLoaded] = useState<{ readonly load: typeof load; readonly result: Result } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void load().then((result) => isCurrent && setLoaded({ load, result }));
    return () => {
      isCurrent = false;
    };
  }, [load]);
  return loaded?.load === load ? loaded.result : undefined;
}
