/** Previews as cards come into view: a few at a time, each made once. */
import { useEffect, useState, type RefObject } from 'react';
import { actions, type ScenarioPreview } from '../../store/index.ts';

type Fetch = (name: string) => Promise<ScenarioPreview | null>;

/** The simulation makes them one after the other: more at once would only keep it from the run. */
const AT_ONCE = 2;

export function createPreviewCache(fetch: Fetch): Fetch {
  const known = new Map<string, Promise<ScenarioPreview | null>>();
  const waiting: (() => void)[] = [];
  let underWay = 0;

  async function make(name: string): Promise<ScenarioPreview | null> {
    if (underWay === AT_ONCE) await new Promise<void>((begin) => waiting.push(begin));
    else underWay++;
    const preview = await fetch(name).catch(() => null);
    // What could not be made now may be made when it is asked for again.
    if (preview === null) known.delete(name);
    // Its place goes to the next one.
    const begin = waiting.shift();
    if (begin) begin();
    else underWay--;
    return preview;
  }

  return (name) => {
    const preview = known.get(name) ?? make(name);
    known.set(name, preview);
    return preview;
  };
}

const previewOf = createPreviewCache((name) => actions.fetchPreview(name));

/** So many pixels before a card is seen its picture is asked for. */
const AHEAD = '240px';

/** The preview of a scenario once its place is, or is about to be, in view; null until it is there. */
export function usePreview(name: string, place: RefObject<Element | null>): ScenarioPreview | null {
  const [kept, setKept] = useState<{ readonly name: string; readonly preview: ScenarioPreview | null } | null>(null);
  useEffect(() => {
    let wanted = true;
    const ask = () =>
      void previewOf(name).then((preview) => {
        if (wanted) setKept({ name, preview });
      });
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        ask();
      },
      { rootMargin: AHEAD },
    );
    if (place.current) observer.observe(place.current);
    return () => {
      wanted = false;
      observer.disconnect();
    };
  }, [name, place]);
  return kept?.name === name ? kept.preview : null;
}
