/** The one way to load a component's code on demand. */
import { type ComponentType, type ReactNode, startTransition, useLayoutEffect, useState } from 'react';

interface LoadingProps {
  /** Rendered until the code has loaded. */
  readonly fallback?: ReactNode;
  /**
   * Once the code has loaded, splits the first render into short tasks, so that a large component doesn't block a slow
   * phone. Any other update restarts that render, so turn this off while a run plays.
   */
  readonly rendersInShortTasks?: boolean;
}

export interface LazyComponent<Props> {
  (props: Props & LoadingProps): ReactNode;
  /** Loads the code ahead of time, so that the component renders immediately. A failure is ignored here. */
  preload(): Promise<void>;
}

/**
 * A component that loads its code when it is first mounted, but not before `waitUntil` resolves. If loading fails, it
 * throws the error to the nearest error boundary.
 *
 * This doesn't use `React.lazy`, because React retries a suspended component only when it is idle. On a slow computer,
 * React is never idle while a run plays.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  waitUntil?: () => Promise<void>,
): LazyComponent<Props> {
  let loadedComponent: ComponentType<Props> | null = null;

  async function loadOnce(): Promise<ComponentType<Props>> {
    if (loadedComponent === null) {
      await waitUntil?.();
      loadedComponent = await load();
    }
    return loadedComponent;
  }

  function Lazy({ fallback = null, rendersInShortTasks = false, ...props }: Props & LoadingProps): ReactNode {
    const [Component, setComponent] = useState(() => loadedComponent);
    useLayoutEffect(() => {
      if (Component !== null) return;
      loadOnce().then(
        (component) => {
          const show = () => setComponent(() => component);
          if (rendersInShortTasks) startTransition(show);
          else show();
        },
        (error: unknown) =>
          setComponent(() => {
            throw error;
          }),
      );
    }, [Component, rendersInShortTasks]);
    return Component === null ? fallback : <Component {...(props as Props)} />;
  }

  return Object.assign(Lazy, { preload: () => loadOnce().then(ignore, ignore) });
}

const ignore = (): void => undefined;
