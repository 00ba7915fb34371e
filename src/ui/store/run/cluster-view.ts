/** Converts the run's state to the form that the narration reads. */
import { branchName, type ClusterView } from '../../../narration/index.ts';
import type { ServerState } from '../../../workers/simulation/frame/types.ts';
import type { RunState } from './state.ts';

export function toClusterView(state: RunState): ClusterView {
  const { branch, branches, end, clock, ...rest } = state;
  const index = branches.findIndex(({ id }) => id === branch);
  const shown = branches[index];
  return {
    ...rest,
    clock,
    choices: countChoices(state),
    behind: Math.max(0, end.now - clock),
    branch: shown && branches.length > 1 ? { number: branch, of: branches.length, name: branchName(shown) } : undefined,
  };
}

/**
 * Counts the possible next events with the manual clock, without asking the worker: one per message, per disk with a
 * pending write, and per timer of a running server. Returns undefined until all servers have started.
 */
function countChoices({ manual, events, size, servers, messages, messagesLeftOut }: RunState): number | undefined {
  if (!manual || events < size) return undefined;
  const writes = servers.filter((server) => server?.writesUnderWay > 0).length;
  const running = servers.filter((server) => server?.status === 'up');
  const timers = running.reduce((sum, server) => sum + countTimers(server), 0);
  return messages.length + messagesLeftOut + writes + timers;
}

/**
 * A server has a heartbeat or election timer, plus a second timer for leader stickiness, CheckQuorum or a transfer.
 */
const countTimers = ({ hearsLeader, heard, transferee }: ServerState): number =>
  hearsLeader || heard || transferee ? 2 : 1;
