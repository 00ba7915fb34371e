/** Keeps the playhead inside the space-time diagram's viewport. */
import { useEffect } from 'react';
import { windowRange } from '../../geometry/spacetime/window.ts';
import { useStore } from '../../store/index.ts';
import { followPlayheadInDiagram, useDiagramViewport } from '../../store/viewports/space-time.ts';

/** Starting playback returns the viewport to the playhead. A step or a jump out of view moves the viewport there. */
export function useFollowPlayhead(): void {
  useEffect(
    () =>
      useStore.subscribe((state, previousState) => {
        if (state.playing && !previousState.playing) followPlayheadInDiagram();
        // The time range that the user has panned to, or null while the viewport follows the playhead.
        const { window } = useDiagramViewport.getState();
        if (window === null || state.playing || state.currentTime === previousState.currentTime) return;
        const { currentTime } = state;
        const { from, to } = windowRange(window);
        if (currentTime < from || currentTime > to)
          useDiagramViewport.setState({ window: { ...window, origin: currentTime } });
      }),
    [],
  );
}
