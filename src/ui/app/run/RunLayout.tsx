/**
 * Among the regions, `stage` is the cluster view, `transport` holds the playback controls, and `whole` replaces the
 * cluster view and its neighbors. For the style sheet, `data-dock` says which history view is open.
 */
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

/** Loaded on demand, because the first screen doesn't show it. */
const SpaceTime = lazyComponent(async () => (await import('../../views/spacetime/SpaceTime.tsx')).SpaceTime);

/**
 * The normal layout of the app. The space-time diagram, when open, replaces the cluster, the timeline and the logs.
 */
export function RunLayout() {
  const { layout, screen } = useLayout();
  const historyView = useStore((state) => state.historyView);
  const view = useStore((state) => state.phoneView);
  const loading = useStore((state) => state.phase === 'loading');
  const isShortWindow = screen === 'short';
  const mainView: FrameRegions =
    historyView === 'spaceTime' ? { whole: <SpaceTime /> } : { stage: <StageWithScenario /> };
  const timeline = historyView === 'timeline' && <Timeline />;
  const transport = <Transport />;
  const regions = {
    wide: {
      main: mainView,
      outsideMain: {
        panel: <Deferred>{isShortWindow ? <Sheet /> : <SidePanel />}</Deferred>,
        transport,
        timeline,
        logs: timeline && !isShortWindow && <Logs />,
      },
    },
    // The side panel becomes a bottom sheet, with the logs as one of its pages.
    tablet: { main: mainView, outsideMain: { transport, timeline, sheet: <Sheet /> } },
    // A phone shows one view at a time. The `events` and `more` views are pages of the side panel.
    phone: {
      main: {
        stage: { ...mainView, timeline, sheet: timeline && <SelectionSheet /> },
        logs: { whole: <Logs /> },
        events: {},
        more: {},
      }[view],
      outsideMain: { whole: /events|more/.test(view) && <SidePanel />, transport, tabs: <TabBar /> },
    },
  };
  return (
    <Frame
      headline={<HeadlineBar />}
      {...(loading ? { main: {} } : regions[layout])}
      data-layout={layout}
      data-screen={screen}
      data-dock={historyView}
      data-panel={useStore((state) => state.panelOpen) ? 'open' : 'closed'}
      style={useRegionHeights(screen)}
    >
      {loading && <LoadingPlaceholder />}
    </Frame>
  );
}
