import { setEventServer } from '../state/event-draft.ts';
import { setClockRate } from '../engine/server-clock.ts';
import { freezeTimers, thawTimers } from '../engine/timers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand } from '../command-handlers/preconditions.ts';

export const drift = defineCommand({
  id: 'drift',
  label: 'Let its clock drift',
  subject: 'server',
  key: '',
  fault: true,
  params: [
    { name: 'server', type: 'server', label: 'Server' },
    { name: 'rate', type: 'integer', label: 'Speed in per cent', min: 10, max: 400, default: 25 },
  ],
  help: 'The server’s clock runs slow or fast; 100 % is right. The five safety properties do not depend on clocks, but a lease does.',
  sentence: ({ server, rate }) => `You let S${server}’s clock run at ${rate} % of the right speed.`,
  name: ({ server, rate }) => `S${server}’s clock at ${rate} %`,
  then: 'Its timers go by that clock.',
  suits: ({ server }) => server?.status === 'up',
  possible: (world, { server, rate }) =>
    notRunning(world, server) ??
    (nodeOf(world, server).clock.rate === rate ? rejectCommand('clockRunsSo', { server, rate }) : null),
  apply: (world, { server, rate }) => {
    const node = nodeOf(world, server);
    const before = node.clock.rate;
    setEventServer(world, node);
    freezeTimers(world, node);
    setClockRate(world, node, rate);
    thawTimers(world, node, (remaining) => Math.ceil((remaining * before) / rate));
  },
});
