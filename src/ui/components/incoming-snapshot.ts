/** The progress of a snapshot that a server is receiving. */
import type { ServerId } from '../../raft/core/types.ts';
import type { State } from '../store/index.ts';

export interface IncomingSnapshot {
  readonly from: ServerId;
  /** The snapshot's lastIncludedIndex. */
  readonly last: number;
  /** The number of chunks received so far. */
  readonly receivedChunks: number;
  readonly totalChunks: number;
}

/**
 * Returns the snapshot that a leader is sending to server `id`, or null if there is none that remains to be installed.
 */
export function findIncomingSnapshot({ servers }: Pick<State, 'servers'>, id: ServerId): IncomingSnapshot | null {
  const { receiving = null, commitIndex = 0 } = servers[id] ?? {};
  const [newest] = servers
    .flatMap((leader) => (leader?.sending ?? []).map((sending) => ({ ...sending, leader })))
    .filter(({ to, last }) => to === id && last > commitIndex)
    .sort((a, b) => b.leader.currentTerm - a.leader.currentTerm);
  if (newest === undefined) return null;
  const { leader, last, of, size } = newest;
  return {
    from: leader.id,
    last,
    receivedChunks: receiving?.last === last ? Math.ceil(receiving.size / size) : 0,
    totalChunks: of,
  };
}
