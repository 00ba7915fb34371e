import { startTransition, useEffect, useRef, useState } from 'react';
import type { ElementSize } from '../../hooks/use-size.ts';
import { beginFirstRender, finishFirstRender, isFirstRenderPending } from '../../store/first-render.ts';
import { Stage } from '../../views/stage/Stage.tsx';

/**
 * The cluster view. At startup it renders after the rest of the page, and at its measured size, because doing everything
 * at the same time would block a slow phone for a long time.
 */
export function DeferredStage() {
  const [isDeferred] = useState(isFirstRenderPending);
  const [size, setSize] = useState<ElementSize>();
  return isDeferred && size === undefined ? <Placeholder onMeasure={setSize} /> : <Stage initialSize={size} />;
}

function Placeholder({ onMeasure }: { readonly onMeasure: (size: ElementSize) => void }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    beginFirstRender('cluster');
    const { clientWidth: width, clientHeight: height } = element.current!;
    startTransition(() => onMeasure({ width, height }));
    return () => finishFirstRender('cluster');
  }, [onMeasure]);
  return <div ref={element} />;
}
