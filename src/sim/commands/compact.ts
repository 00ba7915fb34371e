import { setEventServer } from '../state/event-draft.ts';
import { compactServerLog as compactLog } from '../engine/raft-driver.ts';
import { stateMachineAt } from '../state/state-machine.ts';
import { nodeOf } from '../state/world.ts';
import { defineCommand } from './define.ts';
import { notRunning, rejectCommand } from '../command-handlers/preconditions.ts';

export const compact = defineCommand({
  id: 'compact',
  label: 'Take a snapshot',
  subject: 'server',
  key: 'Shift+C',
  params: [
    { name: 'server', type: 'server', label: 'Server' },
    {
      name: 'upTo',
      type: 'integer',
      label: 'Up to entry (0 for all it has applied)',
      min: 0,
      max: 10_000_000,
      default: 0,
    },
  ],
  help: 'The server writes a snapshot of its state machine to disk, then discards the entries that it covers.',
  sentence: ({ server, upTo }) =>
    `You let S${server} take a snapshot${upTo === 0 ? '' : ` of all up to entry ${upTo}`}.`,
  name: ({ server }) => `S${server} takes a snapshot`,
  short: ({ server, upTo }) =>
    upTo === 0 ? `S${server} takes a snapshot` : `S${server} packs ${upTo === 1 ? 1 : `1–${upTo}`}`,
  then: 'Whoever lacks one of these entries is sent the snapshot instead.',
  verb: 'Snapshot',
  suits: ({ server }) => server?.status === 'up' && server.lastApplied > server.snapshotIndex,
  possible: (world, { server, upTo }) => {
    const idle = notRunning(world, server);
    if (idle !== null) return idle;
    const { machine, server: raft } = nodeOf(world, server);
    const { base } = raft.persistent.log;
    const { applied } = machine;
    if (upTo > applied) return rejectCommand('notApplied', { server, index: upTo, applied });
    const last = upTo || applied;
    return last > base.index ? null : rejectCommand('nothingToCompact', { server, index: last, last: base.index });
  },
  apply: (world, { server, upTo }) => {
    const node = nodeOf(world, server);
    setEventServer(world, node);
    compactLog(world, node, upTo === 0 ? node.machine : stateMachineAt(node.server.persistent.log, upTo));
  },
});
