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
/** After the first picture, in which there is nothing to explain yet. */
export const DeferredActiveTab = lazyComponent(
  async () => (await import('./ActiveTab.tsx')).ActiveTab,
  afterFirstPaint,
);

const PREFIX = 'panel';
/** Pixels of a letter of the clocks in front of the lines: from 100 s on they are longer. */
const LETTER = 7.9;
const SHORTEST = 46;

export function SidePanel() {
  const tab = useStore((state) => state.panelTab);
  const clock = Math.max(SHORTEST, Math.ceil(useStore((state) => formatClock(state.end.now).length) * LETTER));
  return (
    <aside className={styles.panel} aria-label={labels.panel} style={{ '--clock': `${clock}px` } as CSSProperties}>
      <ResizeHandle />
      <Tabs label={labels.panel} prefix={PREFIX} tabs={TABS} value={tab} onChange={actions.setPanelTab} />
      <div {...tabPanelProps(PREFIX, tab)} className={styles.panel} data-tab={tab}>
        <h2 className="visually-hidden">{labels.tabs[tab]}</h2>
        <DeferredActiveTab tab={tab} />
      </div>
      <TourOffer />
      <SafetyStrip />
    </aside>
  );
}
