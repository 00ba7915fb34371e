import { finishWrite } from '../engine/event-handlers.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const completeWrite = defineCommand({
  id: 'completeWrite',
  label: 'Complete write',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }],
  help: 'The disk finishes its oldest write now, and whatever waited for it goes on.',
  sentence: ({ server }) => `You complete the oldest disk write of S${server}.`,
  name: ({ server }) => `S${server} finishes a write`,
  then: 'What waited for the disk goes on.',
  verb: 'Complete',
  suits: ({ server }) => (server?.writesUnderWay ?? 0) > 0,
  possible: (world, { server }) =>
    unknownServer(world, server) ??
    (nodeOf(world, server).writes.length === 0 ? rejectCommand('nothingToWrite', { server }) : null),
  apply: (world, { server }) => {
    finishWrite(world, nodeOf(world, server));
  },
});
