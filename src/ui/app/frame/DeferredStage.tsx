import { startTransition, useEffect, useRef, useState } from 'react';
import type { ElementSize } from '../../hooks/use-size.ts';
import { holdPlayback, isPlaybackHeld, releasePlayback } from '../../store/playback-hold.ts';
import { Stage } from '../../views/stage/Stage.tsx';

/**
 * The cluster view. At startup it renders after the rest of the page, and at its measured size, because doing everything
 * at the same time would block a slow phone for a long time.
 */
export function DeferredStage() {
  const [isDeferred] = useState(isPlaybackHeld);
  const [size, setSize] = useState<ElementSize>();
  return isDeferred && size === undefined ? <Placeholder onMeasure={setSize} /> : <Stage />;
}

function Placeholder({ onMeasure }: { readonly onMeasure: (size: ElementSize) => void }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    holdPlayback('cluster');
    const { clientWidth: width, clientHeight: height } = element.current!;
    startTransition(() => onMeasure({ width, height }));
    return () => releasePlayback('cluster');
  }, [onMeasure]);
  return <div ref={element} />;
}
