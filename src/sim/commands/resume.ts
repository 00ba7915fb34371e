import { setEventServer } from '../state/event-draft.ts';
import { setClockRate } from '../engine/server-clock.ts';
import { DueKind, FROM_INBOX, enqueue } from '../state/event-queue.ts';
import { thawTimers } from '../engine/timers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const resume = defineCommand({
  id: 'resume',
  label: 'Resume',
  subject: 'server',
  key: 'P',
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The server goes on where it stood: first with what has arrived meanwhile, and its timers run on.',
  sentence: ({ server }) => `You resume S${server}.`,
  name: ({ server }) => `S${server} resumes`,
  then: 'It goes on where it stood.',
  glyph: 'resume',
  suits: ({ server }) => server?.status === 'paused',
  possible: (world, { server }) =>
    unknownServer(world, server) ??
    (nodeOf(world, server).status === 'paused' ? null : rejectCommand('serverIsNotPaused', { server })),
  apply: (world, { server }) => {
    const node = nodeOf(world, server);
    setEventServer(world, node);
    const { stalled, since } = node;
    setClockRate(world, node, node.clock.rate);
    node.stalled = false;
    node.status = 'up';
    node.since = world.now;
    // What waited comes before a timer that has nothing left: the world did not know that the server stood still.
    for (const { envelope, write } of node.inbox) {
      const seq = world.seq++;
      if (envelope !== null) enqueue(world.queue, world.now, seq, DueKind.message, FROM_INBOX, envelope);
      if (write !== null) {
        node.reports.push({ seq, write });
        enqueue(world.queue, world.now, seq, DueKind.report, server, null);
      }
    }
    node.inbox = [];
    thawTimers(world, node, (remaining) => (stalled ? Math.max(0, remaining - (world.now - since)) : remaining));
  },
});
