/** Loads scenario previews as their cards scroll into view, a few at a time, and caches them. */
import { useEffect, useState, type RefObject } from 'react';
import { actions, type ScenarioPreview } from '../../store/index.ts';

type Fetch = (name: string) => Promise<ScenarioPreview | null>;

/** The worker computes previews one by one, so more concurrent requests would only delay the open run. */
const MAX_CONCURRENT = 2;

export function createPreviewCache(fetch: Fetch): Fetch {
  const cache = new Map<string, Promise<ScenarioPreview | null>>();
  const queuedRequests: (() => void)[] = [];
  let activeRequestCount = 0;

  async function fetchWhenSlotIsFree(name: string): Promise<ScenarioPreview | null> {
    if (activeRequestCount === MAX_CONCURRENT)
      await new Promise<void>((startRequest) => queuedRequests.push(startRequest));
    else activeRequestCount++;
    const preview = await fetch(name).catch(() => null);
    // Don't cache a failure, so that the next request tries again.
    if (preview === null) cache.delete(name);
    // Pass this slot to the next waiting request.
    const startRequest = queuedRequests.shift();
    if (startRequest) startRequest();
    else activeRequestCount--;
    return preview;
  }

  return (name) => {
    const preview = cache.get(name) ?? fetchWhenSlotIsFree(name);
    cache.set(name, preview);
    return preview;
  };
}

const previewOf = createPreviewCache((name) => actions.fetchPreview(name));

/** How far outside the viewport a card can be when its preview is requested. */
const PRELOAD_MARGIN = '240px';

/**
 * Loads a scenario's preview once `container` is in or near the viewport. Returns null until the preview has loaded.
 */
export function usePreview(name: string, container: RefObject<Element | null>): ScenarioPreview | null {
  const [loadedPreview, setLoadedPreview] = useState<{
    readonly name: string;
    readonly preview: ScenarioPreview | null;
  } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const load = () =>
      void previewOf(name).then((preview) => {
        if (isCurrent) setLoadedPreview({ name, preview });
      });
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        load();
      },
      { rootMargin: PRELOAD_MARGIN },
    );
    if (container.current) observer.observe(container.current);
    return () => {
      isCurrent = false;
      observer.disconnect();
    };
  }, [name, container]);
  return loadedPreview?.name === name ? loadedPreview.preview : null;
}
