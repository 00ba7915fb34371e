import { useEffect, useLayoutEffect } from 'react';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { useStore } from '../../store/index.ts';
import { RunHeadline } from '../../views/headline/RunHeadline.tsx';
import { applyStoredPanelWidth } from '../../views/side-panel/panel-width.ts';
import { Transport } from '../../views/transport/Transport.tsx';
import { Welcome } from '../../views/welcome/Welcome.tsx';
import { PlaygroundFrame } from '../frame/PlaygroundFrame.tsx';

/** Loaded after the first paint, when there are no events to explain yet. */
const SidePanel = lazyComponent(
  async () => (await import('../../views/side-panel/SidePanel.tsx')).SidePanel,
  afterFirstPaint,
);

/** The Playground: the run with its headline, the side panel and all playback controls. */
export function RunLayout() {
  const isWelcomeOpen = useStore((state) => state.isWelcomeOpen);
  // The panel's column has its final width before the panel loads, so that the cluster doesn't move.
  useLayoutEffect(applyStoredPanelWidth, []);
  // The panel replaces the welcome as soon as the user selects a server.
  useEffect(() => void SidePanel.preload(), []);
  return (
    <PlaygroundFrame
      headline={<RunHeadline />}
      panelKind={isWelcomeOpen ? 'welcome' : 'tabs'}
      panel={isWelcomeOpen ? <Welcome /> : <SidePanel />}
      transport={<Transport />}
    />
  );
}
