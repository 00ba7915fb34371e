/**
 * The timeline and the logs load together after the first paint, so the logs are ready when a phone switches to them.
 */
import { afterFirstPaint } from '../../components/loading/first-paint.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';

const load = () => Promise.all([import('../../views/timeline/Timeline.tsx'), import('../../views/logs/Logs.tsx')]);

export const Timeline = lazyComponent(async () => (await load())[0].Timeline, afterFirstPaint);
export const Logs = lazyComponent(async () => (await load())[1].Logs, afterFirstPaint);
