import { configurationOf, isVoterIn } from '../../raft/core/configuration.ts';
import { setEventServer } from '../state/event-draft.ts';
import { stepServer } from '../engine/raft-driver.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const transfer = defineCommand({
  id: 'transfer',
  label: 'Hand over',
  subject: 'server',
  key: 'Shift+T',
  params: [
    { name: 'server', type: 'server', label: 'Leader' },
    { name: 'to', type: 'server', label: 'To' },
  ],
  help: 'Leadership transfer: the leader brings the log of its successor level and asks it to start an election at once.',
  sentence: ({ server, to }) => `You ask S${server} to hand over to S${to}.`,
  name: ({ server, to }) => `S${server} hands over to S${to}`,
  then: 'It takes no more commands until that is done, or an election timeout has passed.',
  verb: 'Hand over',
  /** To nobody where it is the only server. */
  suits: ({ server }) => server?.status === 'up' && server.role === 'leader' && server.nextIndex.length > 2,
  possible: (world, { server, to }) => {
    const problem = unknownServer(world, server) ?? unknownServer(world, to) ?? notRunning(world, server);
    if (problem !== null) return problem;
    const { role } = nodeOf(world, server).server.volatile;
    if (role.name !== 'leader') return rejectCommand('leadsNobody', { server });
    if (to === server) return rejectCommand('leadsAlready', { server });
    if (!isVoterIn(configurationOf(nodeOf(world, server).server, world.options), to)) {
      return rejectCommand('cannotLead', { server: to });
    }
    if (to === role.extras.transferee) return rejectCommand('handsOverAlready', { server, to });
    return nodeOf(world, to).status === 'down' ? rejectCommand('serverIsDown', { server: to }) : null;
  },
  apply: (world, { server, to }) => {
    const node = nodeOf(world, server);
    setEventServer(world, node);
    stepServer(world, node, { type: 'transfer', to });
  },
});
