import { Deferred } from '../../components/loading/Deferred.tsx';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { useStore } from '../../store/index.ts';
import { SelectionSheet } from '../../views/phone/SelectionSheet.tsx';
import { TabBar } from '../../views/phone/TabBar.tsx';
import { SidePanel } from '../../views/side-panel/SidePanel.tsx';
import { HeadlineBar } from '../../views/headline/HeadlineBar.tsx';
import { StageWithScenario } from '../../views/stage/Stage.tsx';
import { Transport } from '../../views/transport/Transport.tsx';
import { Logs, Timeline } from './deferred-views.ts';
import { Frame, LoadingPlaceholder, useRegionHeights, useLayout, type FrameRegions } from '../frame/Frame.tsx';
import { Sheet } from './Sheet.tsx';

/** Not of the first picture. */
const SpaceTime = lazyComponent(async () => (await import('../../views/spacetime/SpaceTime.tsx')).SpaceTime);

/** The page as one works with it. Space-time takes the place of stage, timeline and logs. */
export function RunLayout() {
  const { layout, screen } = useLayout();
  const dock = useStore((state) => state.dock);
  const view = useStore((state) => state.phoneView);
  const loading = useStore((state) => state.phase === 'loading');
  const short = screen === 'short';
  const picture: FrameRegions = dock === 'spaceTime' ? { whole: <SpaceTime /> } : { stage: <StageWithScenario /> };
  const timeline = dock === 'timeline' && <Timeline />;
  const transport = <Transport />;
  const regions = {
    wide: {
      main: picture,
      beside: {
        panel: <Deferred>{short ? <Sheet /> : <SidePanel />}</Deferred>,
        transport,
        timeline,
        logs: timeline && !short && <Logs />,
      },
    },
    // The side panel is a sheet at the foot, and the logs one of its pages.
    tablet: { main: picture, beside: { transport, timeline, sheet: <Sheet /> } },
    // One view at a time between the headline and the transport; events and more are pages of the side panel.
    phone: {
      main: {
        stage: { ...picture, timeline, sheet: timeline && <SelectionSheet /> },
        logs: { whole: <Logs /> },
        events: {},
        more: {},
      }[view],
      beside: { whole: /events|more/.test(view) && <SidePanel />, transport, tabs: <TabBar /> },
    },
  };
  return (
    <Frame
      headline={<HeadlineBar />}
      {...(loading ? { main: {} } : regions[layout])}
      data-layout={layout}
      data-screen={screen}
      data-dock={dock}
      data-panel={useStore((state) => state.panelOpen) ? 'open' : 'closed'}
      style={useRegionHeights(screen)}
    >
      {loading && <LoadingPlaceholder />}
    </Frame>
  );
}
