import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { pause } from './pause.ts';

export const stall = defineCommand({
  ...pause,
  id: 'stall',
  label: 'Stall',
  key: '',
  help: 'The server stands still while its clock runs on, as in a long garbage collection. When you resume it, its timers may be overdue.',
  sentence: ({ server }) => `You stall S${server}.`,
  name: ({ server }) => `S${server} stalls`,
  short: ({ server }) => `S${server} stalled`,
  then: 'Its clock runs on. What arrives waits for it.',
  apply: (world, { server }) => {
    pause.apply(world, { server });
    nodeOf(world, server).stalled = true;
  },
});
