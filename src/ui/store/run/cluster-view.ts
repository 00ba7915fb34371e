/** The state as the narration reads it. */
import { branchName, type ClusterView } from '../../../narration/index.ts';
import type { ServerState } from '../../../workers/simulation/frame/types.ts';
import type { RunState } from './state.ts';

export function toClusterView(state: RunState): ClusterView {
  const { branch, branches, end, clock, ...rest } = state;
  const place = branches.findIndex(({ id }) => id === branch);
  const shown = branches[place];
  return {
    ...rest,
    clock,
    choices: choicesOf(state),
    behind: Math.max(0, end.now - clock),
    branch: shown && branches.length > 1 ? { number: branch, of: branches.length, name: branchName(shown) } : undefined,
  };
}

/**
 * How many things can happen next under the manual clock, without asking: each message can arrive, each disk finish its
 * oldest write, each timer of a running server run out. Unknown before all servers have started.
 */
function choicesOf({ manual, events, size, servers, messages, messagesLeftOut }: RunState): number | undefined {
  if (!manual || events < size) return undefined;
  const writes = servers.filter((server) => server?.writesUnderWay > 0).length;
  const running = servers.filter((server) => server?.status === 'up');
  const timers = running.reduce((sum, server) => sum + timersOf(server), 0);
  return messages.length + messagesLeftOut + writes + timers;
}

/** One for the next heartbeat or election; another where a leader is counted on, counts its quorum or hands over. */
const timersOf = ({ hearsLeader, heard, transferee }: ServerState): number =>
  hearsLeader || heard || transferee ? 2 : 1;
