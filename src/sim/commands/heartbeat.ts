import { fireTimer } from '../engine/event-handlers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand } from '../command-handlers/preconditions.ts';

export const heartbeat = defineCommand({
  id: 'heartbeat',
  label: 'Send heartbeats now',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The leader speaks to every follower at once instead of at its next heartbeat.',
  sentence: ({ server }) => `You let the heartbeat timer of S${server} run out.`,
  name: ({ server }) => `S${server} sends heartbeats`,
  then: 'It speaks to every follower at once.',
  verb: 'Fire',
  suits: ({ server }) => server?.status === 'up' && server.role === 'leader',
  possible: (world, { server }) => {
    const idle = notRunning(world, server);
    if (idle !== null) return idle;
    const leads = nodeOf(world, server).server.volatile.role.name === 'leader';
    return leads ? null : rejectCommand('noHeartbeat', { server });
  },
  apply: (world, { server }) => {
    fireTimer(world, nodeOf(world, server), 'heartbeat');
  },
});
