/** Converts the run's state to the form that the narration reads. */
import { branchName, type ClusterView } from '../../../narration/index.ts';
import type { ServerState } from '../../../workers/simulation/frame/types.ts';
import type { RunState } from './state.ts';

export function toClusterView(state: RunState): ClusterView {
  const { branch, branches, end, clock, ...rest } = state;
  const index = branches.findIndex(({ id }) => id === branch);
  const currentBranch = branches[index];
  return {
    ...rest,
    clock,
    choices: countChoices(state),
    // The simulated time from the current moment to the recorded end.
    behind: Math.max(0, end.now - clock),
    branch:
      currentBranch && branches.length > 1
        ? { number: branch, of: branches.length, name: branchName(currentBranch) }
        : undefined,
  };
}

/**
 * Counts the possible next events with the manual clock, without asking the worker: one per message, per disk with a
 * pending write, and per timer of a running server. Returns undefined until all servers have started.
 */
function countChoices({ manual, events, size, servers, messages, messagesLeftOut }: RunState): number | undefined {
  if (!manual || events < size) return undefined;
  const pendingWriteCount = servers.filter((server) => server?.writesUnderWay > 0).length;
  const runningServers = servers.filter((server) => server?.status === 'up');
  const timerCount = runningServers.reduce((sum, server) => sum + countTimers(server), 0);
  return messages.length + messagesLeftOut + pendingWriteCount + timerCount;
}

/**
 * A server has a heartbeat or election timer, plus a second timer for leader stickiness, CheckQuorum or a transfer.
 */
const countTimers = ({
  hearsLeader: hasStickinessTimer,
  heard: checkQuorumAcks,
  transferee: transferTarget,
}: ServerState): number => (hasStickinessTimer || checkQuorumAcks || transferTarget ? 2 : 1);
