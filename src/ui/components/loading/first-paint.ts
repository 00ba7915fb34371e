import { useStore, type State } from '../../store/index.ts';

/** Resolves once the cluster has been rendered. Code that the first paint doesn't need is loaded after that. */
export function afterFirstPaint(): Promise<void> {
  return new Promise((resolve) => {
    const isLoaded = ({ phase }: State) => phase !== 'loading';
    const resolveAfterRender = () => void setTimeout(resolve);
    if (isLoaded(useStore.getState())) return resolveAfterRender();
    const unsubscribe = useStore.subscribe((state) => {
      if (!isLoaded(state)) return;
      unsubscribe();
      resolveAfterRender();
    });
  });
}
