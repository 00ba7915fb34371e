import { Deferred } from '../../components/loading/Deferred.tsx';
import { useStore } from '../../store/index.ts';
import { RunHeadline } from '../../views/headline/RunHeadline.tsx';
import { SidePanel } from '../../views/side-panel/SidePanel.tsx';
import { Transport } from '../../views/transport/Transport.tsx';
import { Welcome } from '../../views/welcome/Welcome.tsx';
import { PlaygroundFrame } from '../frame/PlaygroundFrame.tsx';

/** The Playground: the run with its headline, the side panel and all playback controls. */
export function RunLayout() {
  const isWelcomeOpen = useStore((state) => state.isWelcomeOpen);
  return (
    <PlaygroundFrame
      headline={<RunHeadline />}
      panelKind={isWelcomeOpen ? 'welcome' : 'tabs'}
      panel={
        isWelcomeOpen ? (
          <Welcome />
        ) : (
          <Deferred>
            <SidePanel />
          </Deferred>
        )
      }
      transport={<Transport />}
    />
  );
}
