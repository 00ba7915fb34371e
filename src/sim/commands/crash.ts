import { setEventServer } from '../state/event-draft.ts';
import { dropTimers } from '../engine/timers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const crash = defineCommand({
  id: 'crash',
  label: 'Crash',
  subject: 'server',
  key: 'C',
  fault: true,
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The server stops. It keeps its term, its vote and its log, as far as the disk has them, and loses the rest.',
  sentence: ({ server }) => `You crash S${server}.`,
  name: ({ server }) => `S${server} crashes`,
  then: 'It keeps what its disk has of term, vote and log.',
  glyph: 'crash',
  verb: 'Fail',
  suits: ({ server }) => server?.status !== 'down',
  possible: (world, { server }) =>
    unknownServer(world, server) ??
    (nodeOf(world, server).status === 'down' ? rejectCommand('serverIsDown', { server }) : null),
  /** PS-4: everything volatile is gone, and so is what the disk has not finished. What it knew stays to be seen. */
  apply: (world, { server }) => {
    const node = nodeOf(world, server);
    setEventServer(world, node);
    node.status = 'down';
    node.since = world.now;
    node.booted = true;
    node.writes = [];
    node.writeSeq = -1;
    node.held = [];
    node.inbox = [];
    node.reports = [];
    node.requests = [];
    node.stalled = false;
    dropTimers(node);
  },
});
