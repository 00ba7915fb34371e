import { type ComponentProps, startTransition, useEffect, useRef, useState } from 'react';
import { beginFirstRender, finishFirstRender, isFirstRenderPending } from '../../store/first-render.ts';
import { ClusterView } from '../../views/cluster/ClusterView.tsx';

type ClusterViewProps = ComponentProps<typeof ClusterView>;

/**
 * The cluster view. At startup it renders after the rest of the page, and at its measured size, because rendering
 * everything in one step would block a slow phone for a long time.
 */
export function DeferredClusterView() {
  const [props, setProps] = useState<ClusterViewProps | null>(isFirstRenderPending() ? null : {});
  return props === null ? <Placeholder onMeasure={setProps} /> : <ClusterView {...props} />;
}

function Placeholder({ onMeasure }: { readonly onMeasure: (props: ClusterViewProps) => void }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    beginFirstRender('cluster');
    const { clientWidth: width, clientHeight: height } = element.current!;
    // A page in a hidden iframe has no size.
    startTransition(() => onMeasure(width > 0 && height > 0 ? { initialSize: { width, height } } : {}));
    return () => finishFirstRender('cluster');
  }, [onMeasure]);
  return <div ref={element} />;
}
