/** The views around the cluster. Each loads when the layout first shows it, but not before the cluster has appeared. */
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';

export const Timeline = lazyComponent(
  async () => (await import('../../views/timeline/Timeline.tsx')).Timeline,
  afterFirstPaint,
);
export const Logs = lazyComponent(async () => (await import('../../views/logs/Logs.tsx')).Logs, afterFirstPaint);
export const SidePanel = lazyComponent(
  async () => (await import('../../views/side-panel/SidePanel.tsx')).SidePanel,
  afterFirstPaint,
);
