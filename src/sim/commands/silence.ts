import { fireTimer } from '../engine/event-handlers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand } from '../command-handlers/preconditions.ts';

export const silence = defineCommand({
  id: 'silence',
  label: 'Let it lose patience',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'As if the shortest election timeout had passed: a follower may vote for another leader again, and a leader finds that a new server catches up too slowly.',
  sentence: ({ server }) => `You let S${server} lose patience.`,
  name: ({ server }) => `S${server} loses patience`,
  then: 'A follower may now vote for another. A leader gives a new server one more round, or gives it up.',
  verb: 'Let pass',
  suits: ({ server }) => server?.status === 'up' && server.hearsLeader === true,
  possible: (world, { server }) => {
    const idle = notRunning(world, server);
    if (idle !== null) return idle;
    return nodeOf(world, server).silence.deadline === Infinity ? rejectCommand('waitsForNobody', { server }) : null;
  },
  apply: (world, { server }) => {
    fireTimer(world, nodeOf(world, server), 'silence');
  },
});
