import { type ComponentType, type ReactNode, useEffect, useState } from 'react';
import { afterFirstPaint } from './first-paint.ts';

/**
 * Drawn right after all else: nobody waits for it to see the cluster. It is no deferred value, and what is fetched below is not
 * `lazy`: React draws those when nothing else is to do, and while a run plays, a slow computer has always something to do.
 */
export function Deferred({ children }: { readonly children: ReactNode }): ReactNode {
  const [isDue, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setDue, 0, true);
    return () => clearTimeout(timer);
  }, []);
  return isDue && children;
}

/** Also fetched only after the first picture. */
export function later<Props extends object>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> {
  let fetched: ComponentType<Props> | null = null;
  return function Fetched(props) {
    const [Part, setPart] = useState(() => fetched);
    useEffect(() => {
      if (fetched) return;
      const failed = (error: unknown) =>
        setPart(() => {
          throw error;
        });
      afterFirstPaint()
        .then(load)
        .then((part) => setPart(() => (fetched = part)), failed);
    }, []);
    return Part && <Part {...props} />;
  };
}
