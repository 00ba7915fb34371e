import type { Run } from '../../sim/index.ts';

/** Whether timers and delays decide what happens in the run, and not its author's steps. */
export const isAboutTiming = ({ clock, commands }: Run): boolean =>
  clock !== 'manual' && commands.every(({ name }) => name !== 'step');
