import { setEventServer } from '../state/event-draft.ts';
import { freezeTimers } from '../engine/timers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning } from '../command-handlers/preconditions.ts';

export const pause = defineCommand({
  id: 'pause',
  label: 'Pause',
  subject: 'server',
  key: 'P',
  fault: true,
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The server stands still with its clock, like a suspended virtual machine. It loses nothing; what arrives waits for it.',
  sentence: ({ server }) => `You pause S${server}.`,
  name: ({ server }) => `S${server} pauses`,
  short: ({ server }) => `S${server} paused`,
  then: 'It loses nothing. What arrives waits for it.',
  glyph: 'pause',
  suits: ({ server }) => server?.status === 'up',
  possible: (world, { server }) => notRunning(world, server),
  apply: (world, { server }) => {
    const node = nodeOf(world, server);
    setEventServer(world, node);
    node.status = 'paused';
    node.since = world.now;
    freezeTimers(world, node);
  },
});
