import { NOBODY } from '../../raft/core/types.ts';
import { fireTimer } from '../engine/event-handlers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand } from '../command-handlers/preconditions.ts';

export const timeout = defineCommand({
  id: 'timeout',
  label: 'Time out now',
  subject: 'server',
  key: 'T',
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The server stops waiting for its leader and starts an election.',
  sentence: ({ server }) => `You let the election timer of S${server} run out.`,
  name: ({ server }) => `S${server} times out`,
  then: 'It starts an election without waiting any longer.',
  verb: 'Fire',
  suits: ({ server }) => server?.status === 'up' && server.role !== 'leader',
  possible: (world, { server }) => {
    const idle = notRunning(world, server);
    if (idle !== null) return idle;
    const { role } = nodeOf(world, server).server.volatile;
    // A leader that hands over waits for its successor as others wait for a leader (LT-4).
    const waits = role.name !== 'leader' || role.extras.transferee !== NOBODY;
    return waits ? null : rejectCommand('leaderHasNoTimer', { server });
  },
  apply: (world, { server }) => {
    fireTimer(world, nodeOf(world, server), 'election');
  },
});
