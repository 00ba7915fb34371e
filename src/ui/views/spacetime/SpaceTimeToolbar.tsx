import { Button } from '../../kit/controls/index.ts';
import { actions, useStore } from '../../store/index.ts';
import {
  fitDiagramTo,
  followPlayheadInDiagram,
  toggleHeartbeatsCollapsed,
  useDiagramViewport,
} from '../../store/viewports/space-time.ts';
import { chainQueryFor } from './use-causal-chain.ts';
import { spaceTimeText } from './text.ts';

const selectHasPanned = (viewport: { readonly window: unknown }) => viewport.window !== null;
const selectAreHeartbeatsCollapsed = (viewport: { readonly areHeartbeatsCollapsed: boolean }) =>
  viewport.areHeartbeatsCollapsed;

/** The diagram's view controls. */
export function SpaceTimeToolbar() {
  const selection = useStore((state) => state.selection);
  const collapsed = useDiagramViewport(selectAreHeartbeatsCollapsed);
  const query = chainQueryFor(selection);
  return (
    <>
      <BackToNow />
      <Button aria-pressed={collapsed} onClick={toggleHeartbeatsCollapsed}>
        {spaceTimeText.collapseHeartbeats}
      </Button>
      <Button
        unavailable={query === null}
        tooltip={query === null ? spaceTimeText.zoomToCausesUnavailable : ''}
        onClick={() => query && void zoomToCausalChain(query)}
      >
        {spaceTimeText.zoomToCauses}
      </Button>
      <Button variant="primary" onClick={() => actions.setHistoryView('timeline')}>
        {spaceTimeText.backToCluster}
      </Button>
    </>
  );
}

/** Returns to the playhead. The button appears only after the user has panned away. */
export function BackToNow() {
  return (
    useDiagramViewport(selectHasPanned) && <Button onClick={followPlayheadInDiagram}>{spaceTimeText.backToNow}</Button>
  );
}

/** Zooms to the range from the first cause to the last effect. */
async function zoomToCausalChain(query: NonNullable<ReturnType<typeof chainQueryFor>>): Promise<void> {
  const explanation = await actions.fetchExplanation(query);
  if (!explanation) return;
  const { causes, event, effects, inFlight } = explanation;
  const times = [
    ...causes.map(({ row }) => row.at),
    ...(event ? [event.at] : []),
    ...effects.map(({ at }) => at),
    ...inFlight.map(({ deliverAt }) => deliverAt).filter(Number.isFinite),
  ];
  if (times.length > 0) fitDiagramTo(Math.min(...times), Math.max(...times));
}
