/**
 * The step of a scenario file that makes a server compact its log. Like every verb, it expands to simulator commands.
 * `perform` returns a failure message, or '' on success.
 */
import type { Index, ServerId } from '../../../raft/core/types.ts';
import type { ScenarioVerb } from './define.ts';
import { finishDiskWrites } from './messages.ts';

export const snapshot: ScenarioVerb = {
  id: 'snapshot',
  params: [
    { name: 'server', type: 'server', label: 'Server' },
    { name: 'upto', type: 'index', label: 'Last index' },
  ],
  help: 'The server takes a snapshot of the entries that it has applied and writes the snapshot to disk immediately.',
  perform(context, args) {
    // If the step omits `upto`, it has the special value `ALL_APPLIED_ENTRIES`.
    const [server, upTo] = [args['server'], args['upto']] as [ServerId, Index];
    return context.issueCommand('compact', { server, upTo }) || finishDiskWrites(context, server);
  },
};
