import { Deferred } from '../../components/loading/Deferred.tsx';
import { RunHeadline } from '../../views/headline/RunHeadline.tsx';
import { SidePanel } from '../../views/side-panel/SidePanel.tsx';
import { Transport } from '../../views/transport/Transport.tsx';
import { PlaygroundFrame } from '../frame/PlaygroundFrame.tsx';

/** The Playground: the run with its headline, the side panel and all playback controls. */
export function RunLayout() {
  return (
    <PlaygroundFrame
      headline={<RunHeadline />}
      panelKind="tabs"
      panel={
        <Deferred>
          <SidePanel />
        </Deferred>
      }
      transport={<Transport />}
    />
  );
}
