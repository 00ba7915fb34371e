import type { CSSProperties } from 'react';
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { TourOffer } from '../../components/tour/TourOffer.tsx';
import { Tabs, tabPanelProps } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/index.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { actions, useStore, type PanelTab } from '../../store/index.ts';
import { ResizeHandle } from './ResizeHandle.tsx';
import { SafetyStrip } from './safety/SafetyStrip.tsx';
import styles from './SidePanel.module.css';

const labels = {
  panel: 'Side panel',
  tabs: {
    why: 'Why?',
    events: 'Events',
    rules: 'Rules',
    inspect: 'Inspect',
    safety: 'Safety',
    network: 'Network',
    notes: 'Teach',
  } satisfies Record<PanelTab, string>,
} as const;

const TABS = (Object.keys(labels.tabs) as PanelTab[]).map((id) => ({ id, label: labels.tabs[id] }));
/** Loaded after the first paint, when there are no events to explain yet. */
export const DeferredActiveTab = lazyComponent(
  async () => (await import('./ActiveTab.tsx')).ActiveTab,
  afterFirstPaint,
);

const ID_PREFIX = 'panel';
/** The width of one character of a timestamp, in pixels. The timestamp column grows as the run gets longer. */
const CLOCK_CHAR_WIDTH = 7.9;
const MIN_CLOCK_WIDTH = 46;

export function SidePanel() {
  const tab = useStore((state) => state.panelTab);
  const clockWidth = Math.max(
    MIN_CLOCK_WIDTH,
    Math.ceil(useStore((state) => formatClock(state.recordedEnd.now).length) * CLOCK_CHAR_WIDTH),
  );
  return (
    <aside className={styles.panel} aria-label={labels.panel} style={{ '--clock': `${clockWidth}px` } as CSSProperties}>
      <ResizeHandle />
      <Tabs label={labels.panel} idPrefix={ID_PREFIX} tabs={TABS} value={tab} onChange={actions.setPanelTab} />
      <div {...tabPanelProps(ID_PREFIX, tab)} className={styles.panel} data-tab={tab}>
        <h2 className="visually-hidden">{labels.tabs[tab]}</h2>
        <DeferredActiveTab tab={tab} />
      </div>
      <TourOffer />
      <SafetyStrip />
    </aside>
  );
}
