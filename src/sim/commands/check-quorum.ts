import { fireTimer } from '../engine/event-handlers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand } from '../command-handlers/preconditions.ts';

export const checkQuorum = defineCommand({
  id: 'checkQuorum',
  label: 'Check its quorum now',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The leader counts who has answered since the last check, and steps down if that is no majority.',
  sentence: ({ server }) => `You let S${server} check its quorum.`,
  name: ({ server }) => `S${server} checks its quorum`,
  then: 'Without answers from a majority it steps down.',
  verb: 'Check',
  suits: ({ server }) => server?.status === 'up' && server.role === 'leader' && server.heard !== undefined,
  possible: (world, { server }) => {
    const idle = notRunning(world, server);
    if (idle !== null) return idle;
    // During a transfer a leader's timer runs without the option, too.
    const leads = nodeOf(world, server).server.volatile.role.name === 'leader';
    return leads && world.options.checkQuorum === true ? null : rejectCommand('checksNothing', { server });
  },
  apply: (world, { server }) => {
    fireTimer(world, nodeOf(world, server), 'election');
  },
});
