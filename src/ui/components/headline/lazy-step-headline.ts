import { lazyComponent } from '../../kit/lazy-component.tsx';

export const StepHeadline = lazyComponent(async () => (await import('./StepHeadline.tsx')).StepHeadline);
