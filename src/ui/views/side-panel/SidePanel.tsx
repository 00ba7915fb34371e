import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { tabPanelProps } from '../../kit/controls/index.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { useStore } from '../../store/index.ts';
import { PANEL_ID_PREFIX, PanelTabs, panelTabsText } from './PanelTabs.tsx';
import { ResizeHandle } from './ResizeHandle.tsx';
import styles from './SidePanel.module.css';

/** Loaded after the first paint, when there are no events to explain yet. */
const DeferredActiveTab = lazyComponent(async () => (await import('./ActiveTab.tsx')).ActiveTab, afterFirstPaint);

const DeferredSelectionActions = lazyComponent(
  async () => (await import('../../components/selection-actions/SelectionActions.tsx')).SelectionActions,
  afterFirstPaint,
);

/** The side panel: four tabs, and the actions for the selection below them. It fills the box that it is given. */
export function SidePanel() {
  const tab = useStore((state) => state.panelTab);
  return (
    <aside className={styles.panel} aria-label={panelTabsText.panel} ref={publishEventCount}>
      <ResizeHandle />
      <PanelTabs />
      <div {...tabPanelProps(PANEL_ID_PREFIX, tab)} className={styles.tabPanel} data-tab={tab}>
        <h2 className="visually-hidden">{panelTabsText.tabs[tab]}</h2>
        <DeferredActiveTab tab={tab} />
      </div>
      <DeferredSelectionActions />
    </aside>
  );
}

/** Keeps the run's event count in `data-event-count` for the browser tests, without rendering the panel each time. */
function publishEventCount(panel: HTMLElement): () => void {
  const update = () => panel.setAttribute('data-event-count', String(useStore.getState().eventCount));
  update();
  return useStore.subscribe((state, previousState) => state.eventCount !== previousState.eventCount && update());
}
