import type { Index, ServerId } from '../../../raft/core/types.ts';
import type { ScenarioVerb } from './define.ts';
import { finishDiskWrites } from './messages.ts';

/** The `snapshot` step of a scenario file. `perform` returns '' on success, and otherwise a failure message. */
export const snapshot: ScenarioVerb = {
  id: 'snapshot',
  params: [
    { name: 'server', type: 'server', label: 'Server' },
    { name: 'upto', type: 'index', label: 'Last index' },
  ],
  help: 'The server takes a snapshot of the entries that it has applied and writes the snapshot to disk immediately.',
  perform(context, args) {
    // `upTo` is the last index to include. If it is omitted (0), the snapshot covers all applied entries.
    const [server, upTo] = [args['server'], args['upto']] as [ServerId, Index];
    return context.issueCommand('compact', { server, upTo }) || finishDiskWrites(context, server);
  },
};
