import { lastIndex, truncate } from '../../raft/core/log.ts';
import { bootNewServer } from '../../raft/persistence/recovery.ts';
import { freshPersistent, persistentOf } from '../../raft/core/state.ts';
import { NOBODY, type Persistent, type ServerId } from '../../raft/core/types.ts';
import { setEventServer } from '../state/event-draft.ts';
import { stepServer } from '../engine/raft-driver.ts';
import { EMPTY_STATE_MACHINE } from '../state/state-machine.ts';
import { nodeOf, type World } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const restart = defineCommand({
  id: 'restart',
  label: 'Restart',
  subject: 'server',
  key: 'C',
  params: [
    { name: 'server', type: 'server', label: 'Server' },
    {
      name: 'lose',
      type: 'choice',
      label: 'Lose',
      choices: ['none', 'vote', 'term', 'logtail', 'all'],
      default: 'none',
      unsafe: true,
    },
  ],
  help: 'The server starts as a follower with what its disk holds, and waits for a leader.',
  sentence: ({ server, lose }) => `You restart S${server}${WITHOUT[lose] ?? ''}.`,
  name: ({ server }) => `S${server} restarts`,
  then: 'It starts as a follower with what its disk holds.',
  glyph: 'restart',
  suits: ({ server }) => server?.status === 'down',
  possible: (world, { server }) =>
    unknownServer(world, server) ??
    (nodeOf(world, server).status === 'down' ? null : rejectCommand('serverIsNotDown', { server })),
  apply: (world, { server, lose }) => {
    const node = nodeOf(world, server);
    setEventServer(world, node);
    node.status = 'up';
    node.since = world.now;
    node.durable = lose === 'all' ? emptyDisk(world, server) : remains(node.durable, lose);
    world.astray ||= lose !== 'none';
    // The numbering of writes goes on, and all up to here count as done: nobody waits for those that were lost.
    const { id, volatile } = node.server;
    node.durableWrite = volatile.writes.issued;
    node.server = { id, persistent: node.durable, volatile };
    node.machine = EMPTY_STATE_MACHINE;
    stepServer(world, node, { type: 'restart' });
  },
});

const WITHOUT: Readonly<Record<string, string>> = {
  vote: ' without its vote',
  term: ' without its term and vote',
  logtail: ' without its last entry',
  all: ' with an empty disk',
};

/**
 * PS-6: it starts as it did the first time. A founder takes those for the members who were so then; one that came later knows
 * of nobody.
 */
const emptyDisk = ({ run }: World, server: ServerId): Persistent =>
  server > run.options.servers ? bootNewServer(server).persistent : freshPersistent();

/** PS-6: what a disk that has lost something still holds; a server that comes back with it was to get a new name. */
function remains(durable: Persistent, lose: string): Persistent {
  const { currentTerm, votedFor, log } = durable;
  switch (lose) {
    case 'vote':
      return persistentOf(currentTerm, NOBODY, log);
    case 'term':
      return persistentOf(0, NOBODY, log);
    case 'logtail':
      return persistentOf(currentTerm, votedFor, truncate(log, Math.max(log.base.index, lastIndex(log) - 1)));
    default:
      return durable;
  }
}
